/** The laws of the tree search, against programs in memory that fast-check makes up. */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type FaultName, type FaultSchedule, scheduleText } from '../../../../conformance/harness/search/faults.ts';
import { Injector } from '../../../../conformance/harness/search/injector.ts';
import { type SearchedRun, searchedRunSchema } from '../../../../extras/effects/search/tree/tree.ts';
import {
  type RunPurpose,
  searchTree,
  type TreeOptions,
  type TreeResult,
} from '../../../../extras/effects/search/tree/tree-search.ts';
import type { WorkJournal } from '../../../../sims/run/campaign/journal.ts';
import { seedOr } from '../../../../test/search.ts';

const MENU: readonly FaultName[] = ['reply-lost', 'request-lost', 'refused', 'kill-after'];

/** It makes its calls in order, repeats a lost one, starts over after a kill, and undoes after a refusal. */
interface Subject {
  readonly calls: number;
  /** It breaks once all of these faults have struck at these calls. */
  readonly bug: readonly (readonly [call: number, fault: FaultName])[];
}

function run({ calls, bug }: Subject, schedule: FaultSchedule): SearchedRun {
  const injector = new Injector(schedule);
  const struck: string[] = [];
  let [ending, lives] = ['done', 1];
  for (let call = 0; call < calls;) {
    const fault = injector.at(`call-${call}`, MENU);
    if (fault !== undefined) struck.push(`${call},${fault}`);
    if (fault === 'refused') {
      injector.at('undo', ['request-lost', 'reply-cut']);
      ending = 'failed';
      break;
    }
    if (fault === 'kill-after') [call, lives] = [0, lives + 1];
    else if (fault === undefined) call++;
  }
  const { points } = injector;
  const isBroken = bug.length > 0 && bug.every((each) => struck.includes(String(each)));
  const history = `${points.map(({ call }) => call)} ${ending} ${lives}`;
  return {
    points,
    struck: injector.injectedAt,
    broken: isBroken ? ['BUG'] : [],
    unjudged: null,
    ending: `${ending} ${lives}`,
    history,
  };
}

const subjects: fc.Arbitrary<Subject> = fc.integer({ min: 1, max: 3 }).chain((calls) =>
  fc.record({
    calls: fc.constant(calls),
    bug: fc.uniqueArray(fc.tuple(fc.nat(calls - 1), fc.constantFrom(...MENU)), { maxLength: 2, selector: String }),
  }),
);

const search = (subject: Subject, options: Partial<TreeOptions<SearchedRun>> = {}): Promise<TreeResult<SearchedRun>> =>
  searchTree({
    depth: 2,
    isPruned: false,
    samples: 20,
    seed: '1',
    runSchema: searchedRunSchema,
    play: async (schedule) => run(subject, schedule),
    ...options,
  });

const namesAt = ({ levels }: TreeResult<SearchedRun>, faults: number): string[] =>
  levels[faults]?.nodes.map(({ schedule }) => scheduleText(schedule)) ?? [];

function journal(units = new Map<string, unknown>()): WorkJournal {
  return { recalled: (key) => units.get(key), keep: (key, value) => units.set(key, JSON.parse(JSON.stringify(value))) };
}

const holds = <T>(inputs: fc.Arbitrary<T>, law: (input: T) => Promise<void>) =>
  fc.assert(fc.property(inputs, law), { seed: seedOr(16), numRuns: 10 });

describe('the tree search', () => {
  it('finds a bug exactly if some schedule of up to two faults has it, and reports a shortest one', () =>
    holds(subjects, async (subject) => {
      const ids = [0, 1, 2].flatMap((call) => [1, 2].map((time) => `call-${call}#${time}`));
      const singles = ids.flatMap((at) => MENU.map((fault) => ({ at, fault })));
      const all = [...singles.map((one) => [one]), ...singles.flatMap((one) => singles.map((other) => [one, other]))];
      const shortest = all.find((schedule) => run(subject, schedule).broken.length > 0);
      const { failures } = await search(subject);
      expect(failures.map(({ schedule }) => schedule.length)).toEqual(shortest === undefined ? [] : [shortest.length]);
      for (const { reproduced } of failures) expect(reproduced).toEqual([2, 2]);
    }));

  it('plays no schedule twice, reaches every fault, and never extends a failure', () =>
    holds(subjects, async (subject) => {
      const result = await search(subject, { depth: 3 });
      const nodes = result.levels.flatMap((level) => level.nodes);
      const names = nodes.map(({ schedule }) => scheduleText(schedule));
      expect(new Set(names).size).toBe(names.length);
      expect(namesAt(result, 3).length).toBeLessThanOrEqual(20);
      for (const { schedule, run: played } of nodes) {
        expect(played.struck).toHaveLength(schedule.length);
        if (schedule.length > 0) expect(run(subject, schedule.slice(0, -1)).broken).toEqual([]);
      }
    }));

  it('gives the same result with any number of jobs, in whatever order their runs end', () =>
    holds(fc.tuple(subjects, fc.integer({ min: 2, max: 7 })), async ([subject, jobs]) => {
      const play = async (schedule: FaultSchedule) => {
        for (let turns = scheduleText(schedule).length % jobs; turns > 0; turns--) await null;
        return run(subject, schedule);
      };
      expect(await search(subject, { depth: 3, jobs, play })).toEqual(await search(subject, { depth: 3 }));
    }));

  it('adds up shards to the whole without playing anything', () =>
    holds(fc.tuple(subjects, fc.integer({ min: 1, max: 3 }), fc.boolean()), async ([subject, depth, isPruned]) => {
      const units = new Map<string, unknown>();
      let deepest = 0;
      for (const index of [1, 2, 3]) {
        const own = new Map<string, unknown>();
        const shard = await search(subject, { depth, isPruned, part: { index, of: 3 }, journal: journal(own) });
        for (const [key, value] of own) units.set(key, value);
        deepest += namesAt(shard, depth).length;
      }
      const whole = await search(subject, { depth, isPruned });
      expect(await search(subject, { depth, isPruned, journal: journal(units), play: async () => undefined })).toEqual(
        whole,
      );
      expect(deepest).toBe(namesAt(whole, depth).length);
    }));

  it('resumes after any number of runs, and plays each run once in all', () =>
    holds(fc.tuple(subjects, fc.nat(40)), async ([subject, before]) => {
      const kept = journal();
      let [plays, alone] = [0, 0];
      const upTo = (limit: number) => async (schedule: FaultSchedule) =>
        plays < limit && ++plays ? run(subject, schedule) : undefined;
      await search(subject, { journal: kept, play: upTo(before) });
      const resumed = await search(subject, { journal: kept, play: upTo(Number.POSITIVE_INFINITY) });
      expect(resumed).toEqual(
        await search(subject, { play: async (schedule) => (++alone ? run(subject, schedule) : undefined) }),
      );
      expect(plays).toBe(alone);
    }));

  it('prunes only pairs, and counts what it left out', () =>
    holds(subjects, async (subject) => {
      const [all, pruned] = [await search(subject), await search(subject, { isPruned: true })];
      expect(namesAt(pruned, 1)).toEqual(namesAt(all, 1));
      expect(namesAt(all, 2)).toEqual(expect.arrayContaining(namesAt(pruned, 2)));
      expect(pruned.levels[2]?.possible).toBe(namesAt(all, 2).length);
    }));
});

describe('pruning', () => {
  it('keeps what its three rules say, with the calls that only a fault leads to first', async () => {
    const pairs = namesAt(await search({ calls: 2, bug: [] }, { isPruned: true }), 2);
    const following = (first: string) =>
      pairs.filter((name) => name.startsWith(first)).map((name) => name.split(', then ')[1]);
    expect(following('reply-lost at call-0#1')).toEqual(['kill-after at call-0#2', 'refused at call-0#2']);
    expect(following('request-lost at call-0#1')).toEqual([]);
    expect(following('refused at call-1#1')).toEqual(['reply-cut at undo#1', 'request-lost at undo#1']);
    expect(following('kill-after at call-0#1')).toContain('refused at call-1#1');
    expect(pairs[0]).toMatch(/at undo#1$/);
  });
});

describe('a failure', () => {
  it('of three faults is shrunk to a pair that pruning left out', async () => {
    const subject: Subject = {
      calls: 2,
      bug: [
        [0, 'reply-lost'],
        [1, 'request-lost'],
      ],
    };
    const { failures, levels } = await search(subject, { depth: 3, isPruned: true, samples: 1_000 });
    expect(levels[2]?.nodes.flatMap((node) => node.run.broken)).toEqual([]);
    expect(failures.map(({ schedule }) => schedule.map(({ fault }) => fault))).toEqual([
      ['reply-lost', 'request-lost'],
    ]);
  });

  /** Two calls with this fault each. `fails` is asked at each play of a schedule with a fault. */
  function withOneFault(fault: FaultName, fails: (purpose: RunPurpose) => boolean | undefined, jobs = 1) {
    const play = async (schedule: FaultSchedule, _: unknown, purpose: RunPurpose) => {
      const injector = new Injector(schedule);
      for (const call of ['one', 'other']) injector.at(call, [fault]);
      const isBroken = schedule.length > 0 && fails(purpose);
      const { points, injectedAt } = injector;
      const played = {
        points,
        struck: injectedAt,
        broken: isBroken ? ['BUG'] : [],
        unjudged: null,
        ending: '',
        history: '',
      };
      return isBroken === undefined ? undefined : played;
    };
    return search({ calls: 0, bug: [] }, { depth: 1, play, jobs });
  }

  it.each([1, 2])('is confirmed once for all schedules with its cause, on %d jobs', async (jobs) => {
    const purposes: RunPurpose[] = [];
    const { failures } = await withOneFault('refused', (purpose) => purposes.push(purpose) > 0, jobs);
    expect(purposes.toSorted()).toEqual(['confirm', 'search', 'search']);
    expect(failures).toMatchObject([{ count: 2, reproduced: [2, 2] }]);
  });

  it('that does not repeat is kept beside the result, and does not excuse the next one', async () => {
    const verdicts = [true, false, true, true];
    expect(await withOneFault('refused', () => verdicts.shift())).toMatchObject({
      unrepeated: [{ label: 'BUG', schedule: [{ at: 'one#1' }] }],
      failures: [{ count: 1, schedule: [{ at: 'other#1' }] }],
    });
  });

  it('in a free race gets further tries, and is reported with how often it failed', async () => {
    const verdicts = [true, false, true, false];
    expect((await withOneFault('overlap', () => verdicts.shift())).failures[0]?.reproduced).toEqual([2, 3]);
  });

  it('is not excused by a confirmation that has missed its fault', async () => {
    const subject: Subject = { calls: 1, bug: [[0, 'refused']] };
    let confirmations = 0;
    const play = async (schedule: FaultSchedule, _: unknown, purpose: RunPurpose) =>
      run(subject, purpose === 'confirm' && ++confirmations === 1 ? [] : schedule);
    const result = await search(subject, { depth: 1, play });
    expect(result).toMatchObject({ failures: [{ reproduced: [2, 3] }], unrepeated: [] });
  });

  it('that cannot be played again stays unconfirmed', async () => {
    const result = await withOneFault('refused', (purpose) => purpose === 'search' || undefined);
    expect(result).toMatchObject({ failures: [], unrepeated: [], unconfirmed: [{ label: 'BUG' }] });
  });

  it('is still confirmed when no further schedule may begin', async () => {
    let plays = 0;
    const subject: Subject = { calls: 2, bug: [[0, 'kill-after']] };
    const { levels, failures } = await search(subject, { isEnough: () => plays > 1, onScheduleDone: () => plays++ });
    expect(levels.map(({ planned, nodes }) => [planned, nodes.length])).toEqual([
      [1, 1],
      [8, 1],
      [0, 0],
    ]);
    expect(failures[0]?.reproduced).toEqual([2, 2]);
  });
});

it('samples other triples with another seed', async () => {
  const triples = async (seed: string) => namesAt(await search({ calls: 3, bug: [] }, { depth: 3, seed }), 3);
  expect(await triples('a')).toEqual(await triples('a'));
  expect(await triples('a')).not.toEqual(await triples('b'));
});

it('tries every kind of fault early, however many points the first kind has', async () => {
  const singles: string[] = [];
  await search(
    { calls: 100, bug: [] },
    {
      depth: 1,
      onScheduleDone: ({ schedule }) => {
        if (schedule.length === 1) singles.push(scheduleText(schedule));
      },
    },
  );
  expect(singles).toHaveLength(400);
  expect(new Set(singles.slice(0, 32).map((name) => name.split(' ')[0]))).toEqual(new Set(MENU));
});
