/** What the releases stored opens whole, and is never taken for a pass of this release. */

import { cpSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { openSavedFailure } from '../../../bin/commands/explore/opened-failure.ts';
import {
  baselineSchema,
  formatted,
  NO_COLOURS,
  policySchema,
  RUN_FORMATS,
  type RunRecord,
} from '../../../reports/index.ts';
import { readAnyFailure, systemNamed } from '../../../runs/kinds/engines.ts';
import { runFrom } from '../../../runs/store/run-file.ts';
import { VERSION } from '../../../runs/version.ts';
import { checkReplay } from '../../../sims/run/failures/replay.ts';
import { runWithChoices } from '../../../sims/run/run.ts';
import { type Folder, folder } from '../../../test/bin/folder.ts';
import { byLevel, fullRows, fullTest, sample, unlessCostly } from '../../../test/level.ts';
import { keysOfValue } from '../../../test/released/json-keys.ts';
import { RELEASES, type Release, shardedRuns, storedFiles, unpack, VERSION_OF } from '../../../test/released/stored.ts';
import { ASSETS } from '../../../test/reports/html/assets.ts';

const folders = Object.fromEntries(RELEASES.map((release) => [release, folder()])) as Record<Release, Folder>;
for (const release of RELEASES) unpack(release, folders[release].path);
afterAll(() => {
  for (const release of RELEASES) folders[release].remove();
});

const MEANS = {
  paint: NO_COLOURS,
  clauseText: () => undefined,
  clausesOf: () => [],
  meaningOf: () => undefined,
  pageAssets: () => ASSETS,
};

const records = (...names: readonly string[]): readonly string[] =>
  names.map((name) => `records/${name}.events.ndjson`);
const verdicts = ({ checks }: RunRecord): readonly string[] =>
  checks.filter(({ required }) => required).map(({ name, verdict }) => `${name} ${verdict}`);

const filesOf = (release: Release, pattern: RegExp) => [...storedFiles(release)].filter(([name]) => pattern.test(name));

/** The command in a folder, and the files that it finds there. */
function inFolderOf(release: Release) {
  const { path, finality, written } = folders[release];
  const json = (name: string) => JSON.parse(readFileSync(join(path, name), 'utf8'));
  return {
    path,
    written,
    run: (line: string, ...more: readonly string[]) => finality([...line.split(' '), ...more]),
    json,
    keysGone: (name: string, out: string) =>
      keysOfValue(json(name)).filter((key) => !keysOfValue(JSON.parse(out)).includes(key)),
    record: (name: string): RunRecord => runFrom(join(path, name)).record,
  };
}

describe.each(RELEASES)('the records of %s', (release) => {
  const { path } = inFolderOf(release);

  test.each(filesOf(release, /\.events\.ndjson$/))('%s has all its facts and checks, in every format', (name, text) => {
    const lines = text
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line));
    const stored = (kind: string) => lines.filter(({ event }) => event === kind).map(({ event: _, ...rest }) => rest);
    const { record: read, envelope } = runFrom(join(path, name));
    expect([read.about, read.checks, read.units.length]).toEqual([
      stored('about'),
      stored('check'),
      stored('unit').length,
    ]);
    for (const format of RUN_FORMATS) {
      const report = formatted(format, read, envelope, MEANS);
      if (format !== 'annotations') expect(report, format).not.toBe('');
    }
  });
});

describe.each(RELEASES)('the shards and policies of %s', (release) => {
  const { run, record, json } = inFolderOf(release);
  const merged = shardedRuns(release).filter(({ whole }) => whole !== undefined);
  const isCostly = ({ kind }: { readonly kind: string }) => kind !== 'composite';

  /** The first two releases have tests of their own, since what they merged is not stored. */
  if (!['930e9c1', '9d641e7'].includes(release))
    test.each(unlessCostly(merged, isCostly))('$name gives the result of that release', ({ shards, whole = '' }) => {
      const { code, err } = run('runs merge --workers 1 --events merged', ...shards);
      const [then, now] = [record(whole), record('merged')];
      expect([code, now.header.release], err).toEqual([then.end?.exitCode, VERSION_OF[release]]);
      /** A merged run lists its cases in today's order. */
      const isCaseOfHooks = (verdict: string) => verdict.startsWith('hooks-');
      const withSortedCases = (all: readonly string[]) => [
        all.filter((each) => !isCaseOfHooks(each)),
        all.filter(isCaseOfHooks).toSorted(),
      ];
      expect(withSortedCases(verdicts(now))).toEqual(withSortedCases(verdicts(then)));
    });

  test.each(filesOf(release, /^(policy|baseline).*\.json$/))('%s is read whole', (name) => {
    const schema = name.startsWith('policy') ? policySchema : baselineSchema;
    /** The gate lets no warning pass that is not accepted by its id, which is more than either of these demanded. */
    const withoutDemands = (key: string, value: unknown) => {
      /** And no `timeout` leaves an attempt out any more. */
      if (key === 'maxWarnings' || key === 'timeout (long cases get a share of it)') return undefined;
      return key === 'with' && Array.isArray(value) ? value.filter((each) => each !== '--fail-on-warnings') : value;
    };
    expect(schema.parse(json(name))).toMatchObject(JSON.parse(JSON.stringify(json(name), withoutDemands)));
  });
});

describe.each(['930e9c1', '9d641e7'] as const)('the files of %s', (release) => {
  const { path, run, json, record, keysGone } = inFolderOf(release);
  const named = (pattern: RegExp) => filesOf(release, pattern);

  test.each(named(/^failures\/(?!sink|AGREEMENT|PROMISE).*\.json$/))('%s still fails in the same way', (_, text) => {
    const read = readAnyFailure(JSON.parse(text));
    if (!read.ok) throw new Error(JSON.stringify(read.problems));
    const { failure, system } = read.value;
    const replayed = checkReplay(failure, system, runWithChoices(system, failure.act, failure.scenario, failure.tape));
    expect(replayed).toMatchObject({ verdict: 'STILL FAILS', violation: { property: failure.property } });
  });

  test('a failure of a composite opens in explore', async () => {
    const opened = await openSavedFailure(json('failures/T1-c2c5da166d.json'), systemNamed);
    expect(opened.ok && opened.value.origin).toContain('This is the failure T1-c2c5da166d.');
  });

  test('the shards of a campaign add up to what that release judged', () => {
    const { code, err } = run('runs merge --workers 1 --events whole', ...records('shard-1', 'shard-2'));
    expect([code, err]).toEqual([0, expect.stringContaining('the parts are of finality 0.1.0')]);
    const whole = record('whole');
    expect(whole.header.release).toBe('0.1.0');
    expect(verdicts(whole)).toEqual(verdicts(record('records/sim-held.events.ndjson')));
    const closures = (shard: RunRecord): number => Object(shard.units[0]?.value).exercised.at(-1);
    const sum = records('shard-1', 'shard-2').reduce((all, name) => all + closures(record(name)), 0);
    expect(whole.checks.find(({ name }) => name === 'T2 of C16')?.why.replaceAll(',', '')).toContain(` ${sum} `);
  });

  test('the shards of a sink add up to what that release judged', () => {
    expect(run('runs merge --events sink', ...records('sink-shard-1', 'sink-shard-2')).code).toBe(1);
    const then = runFrom(join(folders['930e9c1'].path, 'records/sink-merged.events.ndjson')).record;
    expect(verdicts(record('sink'))).toEqual(verdicts(then));
    const suite = ({ about }: RunRecord) => about.find(({ name }) => name === 'suite');
    expect(suite(record('sink'))).toEqual(suite(record('records/sink-shard-1.events.ndjson')));
  });

  test('the gate reads the records, and asks for runs of this release', () => {
    const { code, out } = run('gate --json --policy policy.json', ...records('sim-held', 'lint', 'sink-held'));
    const reasons = Array(3).fill({ answer: 'missing', why: expect.stringContaining('is of finality 0.1.0') });
    expect([code, JSON.parse(out), keysGone('json/gate.json', out)]).toMatchObject([2, { reasons }, []]);
  });

  if (byLevel({ run: release === '930e9c1', full: true })) {
    test('runs are listed and compared', () => {
      cpSync(join(path, 'records'), join(path, '.finality', 'runs'), { recursive: true });
      const listed: readonly { kind: string }[] = JSON.parse(run('runs list --json').out);
      expect(listed.length).toBeGreaterThanOrEqual(named(/\.events\.ndjson$/).length);
      expect(listed.filter(({ kind }) => kind === 'unreadable')).toEqual([]);
      const { out } = run('runs diff --json', ...records('sim-held', 'sim-M-20'));
      expect(JSON.parse(out)).toEqual(json('json/diff.json'));
    });

    test('policy and baseline accept a run of this release, beside old records', () => {
      const target = 'builtin:reference+takesALostCasForCommit';
      const gate = 'gate --policy policy-broken.json';
      expect(run(gate, ...records('sink-broken')).code, 'an old violation counts').toBe(1);
      run(`test sink ${target} --events now --case timer-log-empty cas-lost-to-abort`);
      expect(run(`${gate} --baseline baseline.json now`, ...records('sink-broken', 'lint')).code).toBe(0);
    });

    test('--resume does not mix a checkpoint with the work of this release, and keeps it', () => {
      const [killed = ''] = records('killed');
      const before = readFileSync(join(path, killed), 'utf8');
      const { code, err } = run(
        'sim documents/invoice-strict.composite.json --runs 20 --workers 1 --resume --events',
        killed,
      );
      expect([code, err]).toEqual([2, expect.stringContaining('is of finality 0.1.0')]);
      expect(record(killed).header.release).toBe(VERSION);
      const kept = join(path, '.finality', 'runs');
      const copies = readdirSync(kept).filter((name) => name.startsWith('campaign-'));
      expect(copies.map((name) => readFileSync(join(kept, name), 'utf8'))).toContain(before);
    });
  }
});

describe('the files of 930e9c1', () => {
  const { path, run, json, written } = inFolderOf('930e9c1');
  const LEAK = 'failures/GATE-LEAK-b223e18e76.json';

  test('a task failure is played as a corpus', () => {
    cpSync(join(path, LEAK), join(path, 'corpus', 'leak.json'));
    const { out } = run(
      'sim documents/purchase.task.json --draft reference+M-62 --runs 1 --workers 1 --corpus corpus --json',
    );
    expect(JSON.parse(out).corpus).toMatchObject([{ id: 'GATE-LEAK-b223e18e76', failure: { property: 'GATE-LEAK' } }]);
  });

  test.each([
    ['goes another way', { 'people 1': [] }, 2, 'DIVERGED'],
    ['has a site that is gone', { gone: [1] }, 65, 'the act has no such site'],
  ])('a failure whose tape %s is shown whole, with the reason', (_, tape, exitCode, reason) => {
    const failure = json(LEAK);
    const { code, out, err } = run('replay', written('other.json', JSON.stringify({ ...failure, tape })));
    expect(code).toBe(exitCode);
    const steps: readonly { stimulus: string; showed: readonly string[] }[] = failure.recorded;
    for (const text of [reason, ...steps.flatMap(({ stimulus, showed }) => [stimulus, ...showed])])
      expect(out + err).toContain(text);
  });

  if (byLevel({ run: false, full: true })) {
    test('shards with violations get their counterexamples', () => {
      const { code, out } = run('runs merge --workers 1 --json', ...records('bad-shard-1', 'bad-shard-2'));
      const { properties, failures } = JSON.parse(out);
      const violated = properties.filter(({ violations }: { violations: number }) => violations > 0);
      expect([code, failures.length]).toEqual([1, violated.length]);
    });

    test('the policy of a task accepts the longer list of scenarios', () => {
      run('sim documents/purchase.task.json --runs 4000 --workers 1 --events task');
      expect(run('gate task --policy policy-task.json')).toMatchObject({ code: 0 });
    });
  }
});

describe('the files of 9d641e7', () => {
  const { run } = inFolderOf('9d641e7');

  test('the failure of a protocol still fails', () => {
    const { code, out } = run('replay failures/AGREEMENT-465d462105.json --draft documents/hasty-commit.ts');
    expect([code, out]).toEqual([1, expect.stringMatching(/STILL FAILS.*AGREEMENT: /s)]);
  });

  /** The task's shards have one scenario, which does not exercise every property. */
  const shards = { task: 2, protocol: 0, saga: 1 };
  test.each(Object.entries(shards).slice(0, byLevel({ run: 1, full: 3 })))(
    'the shards of a %s add up',
    (kind, code) => {
      expect(run('runs merge --workers 1', ...records(`${kind}-shard-1`, `${kind}-shard-2`))).toMatchObject({ code });
    },
  );
});

describe('the files of 17cb4506', () => {
  const { path, run, record, keysGone } = inFolderOf('17cb4506');
  const CHARGE = 'test effects documents/charge.effects.yaml';
  const GATE = 'gate --policy policy.json --baseline baseline.json --today 2027-01-01';

  fullTest('an effects file fails as it did, and policy and baseline accept that', () => {
    const { code, out } = run(`${CHARGE} --depth 1 --events now --json`);
    expect([code, keysGone('json/effects-broken.json', out)]).toEqual([1, []]);
    expect(run(GATE, 'now')).toMatchObject({ code: 0 });
  });

  test.each(
    sample(
      [
        ['learned.effects.json --fail-fast', 1],
        ['service.effects.json', 0],
      ] as const,
      2,
    ),
  )('documents/%s is played', (words, code) => {
    expect(run(`test effects documents/${words} --depth 1`)).toMatchObject({ code });
  });

  fullTest('a system file is played', () => {
    const { code, out } = run('test system documents/node.system.json --case act-closes --json');
    expect([code, keysGone('json/system-held.json', out)]).toEqual([0, []]);
  });

  test('the failure of an effects file still fails', () => {
    const { code, out } = run(`${CHARGE} --schedule failures/SAGA-DOUBLE-f284846857.json`);
    expect([code, out]).toEqual([1, expect.stringContaining('SAGA-DOUBLE')]);
  });

  test.each(filesOf('17cb4506', /^failures\/[a-z]/))('%s still fails', (name, text) => {
    const { code, out } = run('replay --json', name);
    expect([code, out]).toEqual([1, expect.stringContaining(JSON.parse(text).breaks[0])]);
  });

  test('the shards of an effects run add up to what that release judged', () => {
    const { code } = run('runs merge --events whole', ...records('effects-shard-1', 'effects-shard-2'));
    expect([code, record('whole').header.release]).toEqual([0, '0.2.0']);
  });

  test('the gate reads the record, and asks for a run of this release', () => {
    /** The gate would also judge the runs of this release that the tests above have left. */
    rmSync(join(path, '.finality', 'runs'), { recursive: true, force: true });
    const { code, out } = run(GATE, ...records('effects-broken'));
    expect([code, out]).toEqual([2, expect.stringContaining('is of finality 0.2.0')]);
  });
});

describe('the files of 178726fc', () => {
  const { path, run, keysGone } = inFolderOf('178726fc');
  /** The wallet imports `pg`. */
  symlinkSync(fileURLToPath(new URL('../../../node_modules', import.meta.url)), join(path, 'node_modules'));
  const WALLET = 'test effects documents/wallet.effects.yaml';
  const GATE = 'gate --policy policy.json --baseline baseline.json --today 2027-01-01';

  test('the gate reads the records, and asks for runs of this release', () => {
    const { code, out } = run(GATE, ...records('effects-broken', 'system-held'));
    expect([code, out]).toEqual([2, expect.stringContaining('is of finality 0.3.0')]);
  });

  test.each([
    ['agree-7c6d1dac6b', 'two-phase-hasty'],
    ['SAGA-UNKNOWN-1fb0117153', 'deadline-fails-the-step'],
    ...fullRows([
      ['agree-ac6a33563c', 'two-phase-hasty'],
      ['commits-124698da55', 'never-aborts'],
      ['GATE-RELEASE-78e0740e38', 'patience-frees'],
    ]),
  ])('%s still fails under %s', (failure, draft) => {
    const { code, out } = run(`replay failures/${failure}.json --draft documents/${draft}.ts`);
    expect([code, out]).toEqual([1, expect.stringContaining('STILL FAILS')]);
  });

  fullTest('the failure with a rival at a statement still fails', () => {
    const { code, out } = run(`${WALLET} --schedule failures/SAGA-DOUBLE-03202f6bde.json`);
    expect([code, out]).toEqual([1, expect.stringContaining('SAGA-DOUBLE')]);
  });

  if (byLevel({ run: false, full: true })) {
    test('the application and the system get their verdicts, and policy and baseline accept them', () => {
      const wallet = run(`${WALLET} --depth 1 --events wallet --json`);
      expect([wallet.code, keysGone('json/effects-broken.json', wallet.out)]).toEqual([1, []]);
      const system = run('verify documents/two-phase.ts --events system --json');
      expect([system.code, keysGone('json/system-held.json', system.out)]).toEqual([0, []]);
      expect(run(GATE, 'wallet', 'system')).toMatchObject({ code: 0 });
    });

    test('a learned file is played', () => {
      expect(run('test effects documents/learned.effects.json --depth 1 --fail-fast')).toMatchObject({ code: 1 });
    });
  }
});

describe('the files of 9ba26207', () => {
  const { run, keysGone } = inFolderOf('9ba26207');
  const GATE = 'gate --policy policy.json';
  const FORGETS = 'test effects documents/forgets.effects.yaml --yes-sandbox --schedule';

  test('the gate reads the records, and asks for runs of this release', () => {
    const { code, out } = run(GATE, ...records('timed-held', 'proof-held', 'clock-held'));
    expect([code, out]).toEqual([2, expect.stringContaining('is of finality 0.4.0')]);
  });

  test.each([
    ['replay failures/exclusive-03402d561b.json --draft documents/lease-short.ts', 'exclusive is violated'],
    ['replay failures/freed-4fe87e3d5d.json --draft documents/lease-late.ts', 'freed is still owed'],
    ['check failures/T1-0ae89355eb.trace.ndjson', 'T1'],
    ['check failures/T2-933d5cff23.trace.ndjson', 'T2'],
    ...fullRows([[`${FORGETS} failures/SAGA-DOUBLE-14a7411c61.json`, '61 minutes pass']]),
  ])('%s still fails', (line, seen) => {
    const { code, out } = run(line);
    expect([code, out.replace(/\s+/g, ' ')]).toEqual([1, expect.stringContaining(seen)]);
  });

  test('a file of hooks keeps its binding', () => {
    const { out } = run('doctor hooks:documents/bound.effects.json');
    expect(out.replace(/\s+/g, ' ')).toContain('amount_to_capture = act.amount, version = constant 2');
  });

  fullTest('the normal forms of the policy fit new runs, whose results have all their keys', () => {
    const timed = run('verify documents/lease.ts --json --events timed');
    expect([timed.code, keysGone('json/timed-held.json', timed.out)]).toEqual([0, []]);
    const proof = run('prove --allow loss --json --events proof');
    expect([proof.code, keysGone('json/proof-held.json', proof.out)]).toEqual([0, []]);
    const pay = 'test effects documents/pay.effects.yaml --depth 1 --only time-passes --yes-sandbox';
    expect(run(`${pay} --sources documents/pay.sh --events clock`)).toMatchObject({ code: 0 });
    expect(run(GATE, 'timed', 'proof', 'clock')).toMatchObject({ code: 0 });
  });
});
