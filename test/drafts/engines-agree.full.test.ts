/** Wrong drafts on which an engine could guess from a name or a tag. Each must be refuted by every engine. */

import { expect, test } from 'vitest';
import { assign } from 'xstate';
import { always, branchesOf, outputs, prove, simulate, verify } from '../../index.ts';
import type { DraftDefinition } from '../../model/composite/draft-definition.ts';
import { STRICT_EXAMPLE_PATH } from '../../runs/inputs/examples.ts';
import { type AnyStates, type Edit, edited } from './edited.ts';

const { call, observe, send, start, tell } = outputs;
const RELEASE = '#child.RELEASE_DUE';

interface Judged {
  readonly result: { readonly properties: readonly { readonly property: string; readonly verdict: string }[] };
}
type Data = Record<string, unknown>;
type Situation = { readonly event: Data; readonly context: Data };

const verdictIn = ({ result }: Judged, id: string) =>
  result.properties.find(({ property }) => property === id)?.verdict;
/** Without seeded runs, so that each engine has to find the violation itself. */
const proved = async (draft: DraftDefinition, id: string, allow: string) =>
  verdictIn(await prove({ draft, allow, runs: 0 }), id);
const searched = async (draft: DraftDefinition, id: string, allow: string, children = 2) =>
  verdictIn(
    await verify(STRICT_EXAMPLE_PATH, { draft, allow, children, runs: 0, proofs: false, liveness: id === 'T2' }),
    id,
  );
const simulated = async (draft: DraftDefinition, id: string, faults: string) =>
  verdictIn(await simulate(STRICT_EXAMPLE_PATH, { draft, faults, runs: 400, workers: 1 }), id);

const withCount = (retry: number) => ({ retry });

/** A leg reminds its child twice. At the second reminder the child releases without asking the log. */
const reminded = (first: Data, second: Data, isSecond: (event: Data) => boolean, more = {}) =>
  edited(
    {
      leg: ({ VOTED }) => {
        VOTED.entry.push(send({ type: 'REMIND', ...first }));
        VOTED.on.RESEND = { actions: send({ type: 'REMIND', ...second }) };
      },
      child: ({ PREPARED }) => {
        PREPARED.on.REMIND = { guard: ({ event }: Situation) => isSecond(event), target: RELEASE };
      },
    },
    more,
  );

test.each([
  ['a count', withCount(1), withCount(2), ({ retry }: Data) => retry === 2],
  ['a flag', {}, { retry: true }, ({ retry }: Data) => retry === true],
])('a field called retry is data in a message of the draft: %s', async (_, first, second, isSecond) => {
  const draft = reminded(first, second, isSecond);
  expect(await proved(draft, 'T1', 'none')).toBe('violated');
  expect(await searched(draft, 'T1', 'none')).toBe('violated');
  expect(await simulated(draft, 'T1', 'messages')).toBe('violated');
});

test("a field called retry is data in a child's message", async () => {
  const draft = edited({
    child: ({ PREPARED }) => {
      PREPARED.entry.push(send({ type: 'ALIVE' }));
      PREPARED.on.PREPARE = { actions: send({ type: 'ALIVE', retry: true }) };
    },
    leg: ({ ASKED }) => {
      const actions = [observe({ type: 'decision.sent', value: 'COMMIT' })];
      ASKED.on.ALIVE = { guard: ({ event }: Situation) => event.retry === true, actions };
    },
  });
  expect(await proved(draft, 'WIN', 'none')).toBe('violated');
});

test('the open engine sees that a child reads retry, also in a function that its guard calls', async () => {
  const field = ['re', 'try'].join('');
  const isSentAgain = (event: Data) => event[field] === true;
  const draft = edited(
    {
      child: ({ PREPARED }) => {
        PREPARED.on.PREPARE = [
          { guard: ({ event }: Situation) => isSentAgain(event), target: RELEASE },
          PREPARED.on.PREPARE,
        ];
      },
    },
    { within: () => true },
  );
  expect(await searched(draft, 'T1', 'none')).toBe('violated');
});

test('a field called from does not make a message arrive at once', async () => {
  const late = edited(
    {
      leg: ({ VOTED }) => VOTED.entry.push(send({ type: 'NOTE', from: 'the leg' })),
      child: (states, chart) => {
        chart.context.isLate = false;
        states.EFFECTUATED.on.NOTE = { actions: assign({ isLate: true }) };
      },
    },
    {
      properties: {
        early: always(({ child }: { child: Situation[] }) => child.every(({ context }) => !context.isLate)),
      },
    },
  );
  expect(await searched(late, 'early', 'none', 1)).toBe('violated');
});

test('a guard that depends on the clock or on chance is refused', async () => {
  const loaded = Date.now();
  const late = reminded({}, {}, () => Date.now() - loaded > 600_000);
  await expect(prove({ draft: late })).rejects.toThrow('its result depends on the clock');
  await expect(prove({ draft: reminded({}, {}, () => Math.random() < 1e-6) })).rejects.toThrow('on Math.random()');
});

test.each([
  ['the order of keys', { first: 1, second: 1 }, ({ terms }: Data) => Object.keys(Object(terms))[0] === 'second'],
  ['the identity of objects', { second: 1, first: 1 }, ({ terms, agreed }: Data) => terms !== agreed],
])('a guard that depends on %s is refused', async (_, copy, hasChanged) => {
  const agreed = { second: 1, first: 1 };
  const draft = edited({
    child: ({ PREPARED }, chart) => {
      Object.assign(chart.context, { agreed, terms: agreed });
      PREPARED.entry.push(assign(({ context }) => ({ terms: context.agreed })));
      PREPARED.on.PREPARE = { actions: assign(() => ({ terms: { ...copy } })) };
      const release = { guard: ({ context }: Situation) => hasChanged(context), target: RELEASE, actions: [] };
      branchesOf(PREPARED.states.waiting, 'TIMER.reservation').unshift(release);
    },
  });
  await expect(prove({ draft })).rejects.toThrow('the order of keys or on the identity of objects');
});

test('data that an engine would drop or confuse is refused', async () => {
  const counted = edited({ leg: ({ VOTED }) => VOTED.entry.push(send({ type: 'PREPARE', ...withCount(2) })) });
  await expect(prove({ draft: counted })).rejects.toThrow('retry: 2, which the child would never see');
  const alike = reminded({ round: 2 }, { round: '2' }, ({ round }) => round === '2');
  await expect(prove({ draft: alike })).rejects.toThrow('two different messages that both read REMIND{round:2}');
});

test.each([
  [
    'a timer',
    ({ PREPARED }: AnyStates) => Object.assign(PREPARED.states.HOLD.on, { CRASH: '.waiting' }),
    'usual',
  ] as const,
  ['a call', ({ PREPARED }: AnyStates) => Object.assign(PREPARED.on, { CRASH: '.reading' }), 'usual'] as const,
])('%s that is started in a crash does not outlast it', async (_, child, faults) => {
  const draft = edited({ child });
  expect(await proved(draft, 'T2', faults)).toBe('violated');
  expect(await searched(draft, 'T2', faults, 1)).toBe('violated');
  expect(await simulated(draft, 'T2', 'main')).toBe('violated');
  expect(await searched({ ...draft, within: () => true }, 'T2', 'child-crash,unreachable,coordinator-crash', 1)).toBe(
    'violated',
  );
});

/** A child that has promised only reads the log and never writes ABORT, so it blocks if the coordinator is gone. */
const polling = (tags: string[], more = {}) => {
  const again = { target: 'waiting', actions: start('reservation') };
  const answers = {
    'READ.COMMIT': '#child.POST_DUE',
    'READ.ABORT': RELEASE,
    'READ.EMPTY': again,
    'READ.unknown': again,
  };
  const child = (states: AnyStates) => {
    for (const branch of branchesOf(states.PREPARING, 'READ.EMPTY')) branch.target = 'POLLING';
    states.POLLING = {
      tags,
      initial: 'waiting',
      on: { CRASH: '.waiting', RESTART: { actions: start('reservation') } },
      states: {
        waiting: { on: { 'TIMER.reservation': 'reading' } },
        reading: { entry: [call({ operation: 'read' })], on: answers },
      },
    };
  };
  return edited({ child }, more);
};

test.each([[[]], [['promised']]])('a child that blocks is found by its promise, with the tags %j', async (tags) => {
  expect(await proved(polling(tags), 'T2', 'coordinator-crash')).toBe('violated');
  expect(await searched(polling(tags), 'T2', 'coordinator-crash', 1)).toBe('violated');
  expect(await searched(polling(tags, { within: () => true }), 'T2', 'coordinator-crash', 1)).toBe('violated');
});

test('a log that answers "unknown" for ever is no fault that ends', async () => {
  const says = (reply: 'READ.unknown' | 'CAS.unknown') => ({ actions: outputs.answer(reply) });
  const draft = edited({
    log: (states) => {
      states.COMMIT.on.COLLECT = 'GONE';
      states.ABORT.on.COLLECT = 'GONE';
      states.GONE = {
        on: { READ: says('READ.unknown'), 'CAS.COMMIT': says('CAS.unknown'), 'CAS.ABORT': says('CAS.unknown') },
      };
    },
  });
  expect(await proved(draft, 'T2', 'collect')).toBe('violated');
  expect(await searched(draft, 'T2', 'collect', 1)).toBe('violated');
  expect(await proved(draft, 'T2', 'none')).toBe('proved');
});

test.each<[string, Edit]>([
  ['is started only once', ({ DOWN }) => Object.assign(DOWN.on, { RESTART: 'IDLE' })],
  [
    'crashes also where it has no handler for that',
    (states) => {
      states.IDLE.on.START = { target: 'WARMING', actions: 'keep handle verdict' };
      states.WARMING = { entry: [start('warm')], on: { 'TIMER.warm': 'COLLECTING' } };
    },
  ],
  [
    'restarts only after a crash',
    (states) => {
      states.IDLE.on.START = { target: 'DOWN', actions: 'keep handle verdict' };
    },
  ],
])('a coordinator %s', async (_, head) => {
  const draft = edited({ head });
  expect(await proved(draft, 'T2', 'coordinator-crash,loss')).toBe('violated');
  expect(await searched(draft, 'T2', 'coordinator-crash,loss', 1)).toBe('violated');
});

test('a message that comes too early does not come again', async () => {
  const draft = edited({
    child: ({ PREPARED, PREPARING }) => {
      PREPARING.entry.push(send({ type: 'BUSY' }));
      PREPARED.states.waiting.on = { GO: 'casing' };
      PREPARED.on['TIMER.reservation'] = {};
    },
    leg: ({ IDLE, ASKED }) => {
      ASKED.entry.push(send({ type: 'GO' }));
      IDLE.on.BUSY = {};
    },
  });
  expect(await searched(draft, 'T2', 'none', 1)).toBe('violated');
  expect(await simulated(draft, 'T2', 'none')).toBe('violated');
});

test('a proof covers what reaches a child while it waits for the log', async () => {
  const draft = edited({ child: ({ PREPARED }) => Object.assign(PREPARED.states.reading.on, { DECISION: RELEASE }) });
  expect(await proved(draft, 'T1', 'none')).not.toBe('proved');
  expect(verdictIn(await prove({ draft, allow: 'none' }), 'T1')).toBe('violated');
});

test('a head that tells its legs CRASH without a crash makes old votes count again', async () => {
  const draft = edited({
    head: ({ COLLECTING }) =>
      Object.assign(COLLECTING.on, { 'TIMER.resend': { actions: [tell('CRASH'), tell('ASK')] } }),
  });
  const states = async (deadMessages: boolean) =>
    (await verify(STRICT_EXAMPLE_PATH, { draft, allow: 'refusal', children: 1, runs: 0, deadMessages })).result
      .coverage;
  expect(await states(true)).toEqual(await states(false));
});
