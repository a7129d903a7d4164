/** The prover refuses what its views cannot cover. Each draft here differs in one thing from a draft that is proved. */
import { expect, test } from 'vitest';
import { assign, createMachine } from 'xstate';
import { check } from '../../../../checker/check.ts';
import { branchesOf, outputs } from '../../../../index.ts';
import { tablesFileOf } from '../../../../model/composite/tables-file.ts';
import { MachineRefused } from '../../../../model/machine/machine-refused.ts';
import { draftFrom } from '../../../../runs/inputs/documents.ts';
import { draftForProof } from '../../../../sims/systems/open-composite/provable.ts';
import { type AnyStates, type Edit, edited } from '../../../drafts/edited.ts';
import { type Choices, draftWith, logOfRoles } from './drafts.ts';
import { brokenAmong, CLAIMS, proofOf } from './engines.ts';
import { reply, send } from './sending.ts';

const logTaking = (type: 'VETO' | 'TALLY') =>
  logOfRoles({ write: 'at once', order: { type, place: 'child EFFECTUATED' } });
const LOG = logTaking('VETO');
const HINT = {
  sender: 'EFFECTUATED',
  isAsked: true,
  receiver: 'PREPARED.waiting',
  reaction: 'PREPARED.reading',
  listener: 'child',
} as const;

const onPosting =
  (action: unknown, handled: object): Edit =>
  ({ EFFECTUATED }) => {
    EFFECTUATED.entry.push(action);
    Object.assign(EFFECTUATED.on, handled);
  };

/** Each child that posts tells a clerk, which reacts as `chart` says. */
const withClerk = (chart: AnyStates, role: object = {}, more: object = {}, handled: object = {}) =>
  edited(
    { child: onPosting(outputs.sendTo('clerk', { type: 'POSTED' }), handled) },
    {
      ...LOG,
      roles: { ...LOG.roles, clerk: { machine: createMachine(chart), ...role } },
      network: { calls: ['register', 'clerk'] },
      ...more,
    },
  );

const VETO = send('register', 'VETO');
const VETOES = { on: { POSTED: { actions: VETO } } };

const withPeerHandler = (handler: object, to = 'child') =>
  edited({
    child: (states, chart) => {
      chart.context.last = '';
      states.EFFECTUATED.entry.push(outputs.sendTo(to, { type: 'POSTED' }));
      states.PREPARED.on.POSTED = handler;
    },
  });

const LOOK = send('register', 'OFFER', () => ({ value: 'EMPTY' }));
const OFFER = send('register', 'OFFER', ({ event }) => ({ value: event.value }));
const ANSWER = send('caller', 'ANSWER', ({ event }) => ({ value: event.value }));

const withClient = (on: object, role: object = {}) => {
  const handlers = { READ: { actions: LOOK }, CAS: { actions: OFFER }, HOLDS: { actions: ANSWER }, ...on };
  const machine = createMachine({ context: { seen: '' }, on: handlers });
  const head: Edit = ({ EFFECTUATED }) => EFFECTUATED.entry.push(outputs.sendTo('register', { type: 'VETO' }));
  return edited({ head }, { ...LOG, roles: { ...LOG.roles, logClient: { machine, ...role } } });
};

const obstaclesOf = async (definition: object) =>
  (await proofOf(draftFrom('refused.ts', definition), 'none')).obstacles;

test.each([
  ['a clerk that calls the register', withClerk(VETOES)],
  ['a client that passes each access on', withClient({})],
  ['a child that listens to the others', withPeerHandler({ target: '.reading' })],
])('%s is proved', async (_name, definition) => {
  expect(await obstaclesOf(definition)).toEqual(new Map());
});

const SENDER = /reads or keeps the sender/;

test.each<readonly [string, object, RegExp]>([
  [
    'a child that asks who has sent',
    withPeerHandler({ guard: ({ event }: AnyStates) => event.from === 'child 1', target: '.reading' }),
    SENDER,
  ],
  ['a child that keeps the event', withPeerHandler({ actions: assign({ last: ({ event }) => event }) }), SENDER],
  [
    'a role that asks who has sent',
    withClerk({ on: { POSTED: { guard: ({ event }: AnyStates) => event.from === 'child 1', actions: VETO } } }),
    SENDER,
  ],
  [
    'a role that copies the event',
    withClerk({ context: {}, on: { POSTED: { actions: [assign(({ event }) => ({ last: { ...event } })), VETO] } } }),
    SENDER,
  ],
  ['a message to one child', withPeerHandler({ target: '.reading' }, 'child 2'), /to "child 2"/],
  [
    'a message to the head',
    edited({
      child: onPosting(outputs.sendTo('head', { type: 'POSTED' }), {}),
      head: ({ EFFECTUATED }) => Object.assign(EFFECTUATED.on, { POSTED: {} }),
    }),
    /to "head"/,
  ],
  ['a role behind the network', withClerk(VETOES, {}, { network: LOG.network }), /not under network\.calls/],
  [
    'a role that sends to the children',
    withClerk({ on: { POSTED: { actions: [VETO, send('child', 'NOTED')] } } }, {}, {}, { NOTED: {} }),
    /from the role clerk to "child"/,
  ],
  [
    'a role that replies to a child',
    withClerk({ on: { POSTED: { actions: [VETO, reply('NOTED')] }, NOTED: {} } }),
    /NOTED from clerk to any child/,
  ],
  [
    'a role with a timer',
    withClerk({
      initial: 'idle',
      states: { idle: { on: { POSTED: 'due' } }, due: { after: { 10: { actions: VETO } } } },
    }),
    /a timer of the role clerk/,
  ],
  ['a role that begins with a message', withClerk({ entry: LOOK, ...VETOES }), /begins with a message/],
  [
    'a role that knows the number of children',
    withClerk(VETOES, { input: (_: number, __: string, { children }: AnyStates) => ({ children }) }),
    /knows the number of children/,
  ],
  [
    'a role that calls itself without end',
    withClerk({ on: { POSTED: { actions: [VETO, send('clerk', 'POSTED')] } } }),
    /calls of roles/,
  ],
  [
    'a client that remembers',
    withClient({ HOLDS: { actions: [assign({ seen: ({ event }) => event.value }), ANSWER] } }),
    /remembers something/,
  ],
  [
    'a client that acts by itself',
    withClient({ TICK: { actions: VETO } }, { spontaneous: [{ type: 'TICK' }] }),
    /acts between two accesses/,
  ],
  ['a client that answers early', withClient({ HOLDS: { actions: [ANSWER, VETO] } }), /answers before its last call/],
  ['a client with an input', withClient({}, { input: (index: number) => ({ index }) }), /with an input/],
])('%s is refused', async (_name, definition, reason) => {
  expect((await obstaclesOf(definition)).get('T1')).toMatch(reason);
});

test.each([
  ['network.capacity', { network: { calls: ['register', 'clerk'], capacity: 2 } }],
  ['faults.stop', { faults: { stop: { register: 1 } } }],
])('closure alone is refused under %s', async (field, more) => {
  expect([...(await obstaclesOf(withClerk(VETOES, {}, more)))]).toEqual([['T2', expect.stringContaining(field)]]);
});

test('a role that counts without end is refused', () => {
  const count = assign({ count: ({ context }: AnyStates) => context.count + 1 });
  const tabled = draftForProof(
    draftFrom('counts.ts', withClerk({ context: { count: 0 }, on: { POSTED: { actions: [count, VETO] } } })),
  );
  if (tabled instanceof MachineRefused) throw tabled;
  const countOn = (): void => {
    for (let roles = 0; ;)
      roles = tabled.calledRoles.send(roles, 'clerk', { type: 'POSTED' } as never)[0]?.roles ?? expect.unreachable();
  };
  expect(countOn).toThrow(/roles with more than/);
});

/** With unnamed senders, this register would see one voter for ever, and the draft would be proved. */
test('a register that commits once two different children have voted has no proof, and breaks with three children', async () => {
  const voters = createMachine({
    context: { first: '' },
    on: {
      YES: [
        { guard: ({ context }) => context.first === '', actions: assign({ first: ({ event }) => event.from }) },
        {
          guard: ({ context, event }) => context.first !== event.from,
          actions: [send('register', 'TALLY'), send('register', 'TALLY')],
        },
      ],
    },
  });
  const votes: Edit = ({ PREPARING }) =>
    branchesOf(PREPARING, 'READ.EMPTY').map(({ actions }) => actions.push(outputs.sendTo('voters', { type: 'YES' })));
  const roles = { ...logTaking('TALLY').roles, voters: { machine: voters } };
  const draft = draftFrom(
    'voters.ts',
    edited({ child: votes }, { ...LOG, roles, network: { calls: ['register', 'voters'] } }),
  );
  expect((await proofOf(draft, 'refusal')).proved).toEqual([]);
  expect(brokenAmong(draft, ['NoSplit'], { children: 3, faults: 'refusal', mostStates: 20_000 })).toEqual(['NoSplit']);
});

test.each<readonly [string, Choices]>([
  ['messages to all children', { peers: HINT }],
  ['roles', { log: { write: 'at once' } }],
])('the independent checker confirms nothing of a draft with %s', async (feature, choices) => {
  const draft = draftWith(choices);
  expect((await proofOf(draft, 'none')).proved).toEqual(CLAIMS);
  const tabled = draftForProof(draft);
  if (tabled instanceof MachineRefused) throw tabled;
  const composite = {
    joinRule: { kind: 'ALL_REQUIRED' },
    hasUnpreparedChild: false,
    hasRoles: 'log' in choices,
  } as const;
  const { claims } = check(JSON.parse(JSON.stringify(tablesFileOf(tabled, composite))));
  expect(Object.values(claims)).toEqual(
    Array(4).fill({ proved: false, reason: `Not covered: the feature "${feature}".` }),
  );
});
