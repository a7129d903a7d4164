/**
 * M1, the benchmark model beside this file in Promela (`m1_N.pml`), as machines: a protocol with a log, simpler than the
 * reference draft, in which a child trusts a delivered decision. LOSS=0. Names of actions as in the comments of the Promela.
 */
import type { RoleMachine } from '../../../../model/machine/setup.ts';
import type { LogAccess } from '../../../../model/outputs.ts';
import type { Assembly } from '../../../../sims/model-checker/assembly.ts';
import { answer, bare, call, every, role, send, some, tell } from './parts.ts';

/** BUG=1: S6 releases without reading the log. BUG=2: S6 on EMPTY releases without the compare-and-swap. */
export type Bug = 0 | 1 | 2;

const commit: LogAccess = { operation: 'cas', value: 'COMMIT' };
const abort: LogAccess = { operation: 'cas', value: 'ABORT' };
/** C4r: after a refusal the reply is never lost. */
const abortHeard: LogAccess = { operation: 'cas', value: 'ABORT', guarded: true };

const decided = {
  'CAS.won': [{ target: 'ADEC', actions: [tell('ADEC')] }],
  'CAS.refused.COMMIT': { target: 'CDEC', actions: [tell('CDEC')] },
  'CAS.refused.ABORT': { target: 'ADEC', actions: [tell('ADEC')] },
  'CAS.unknown': 'WORK',
};

const CRASH = { target: 'DOWN', actions: [tell('OFF')] };

const head: RoleMachine = role(
  'coordinator',
  {
    initial: 'WORK',
    states: {
      WORK: { on: { COMMIT: 'committing', DEADLINE: 'aborting', REFUSED: 'aborting_heard', CRASH } },
      committing: {
        entry: [call(commit)],
        on: { ...decided, 'CAS.won': { target: 'CDEC', actions: [tell('CDEC')] } },
      },
      aborting: { entry: [call(abort)], on: decided },
      aborting_heard: { entry: [call(abortHeard)], on: decided },
      CDEC: { on: { FINISH: { target: 'EFF', actions: [tell('OFF')] }, CRASH } },
      ADEC: { on: { CRASH } },
      EFF: {},
      DOWN: { on: { RESTART: 'restarting' } },
      restarting: {
        entry: [call({ operation: 'read' })],
        on: {
          'READ.EMPTY': { target: 'WORK', actions: [tell('WORK')] },
          'READ.COMMIT': { target: 'CDEC', actions: [tell('CDEC')] },
          'READ.ABORT': { target: 'ADEC', actions: [tell('ADEC')] },
        },
      },
    },
  },
  ...['COMMIT', 'DEADLINE', 'REFUSED', 'FINISH', 'CRASH', 'RESTART', 'CAS.unknown'],
  ...['CAS.won', 'CAS.refused.COMMIT', 'CAS.refused.ABORT', 'READ.EMPTY', 'READ.COMMIT', 'READ.ABORT'],
);

/** The phase of the head, as far as its legs go, and `got`. */
const leg: RoleMachine = role(
  'leg',
  {
    initial: 'WORK',
    on: { WORK: '.WORK', CDEC: '.CDEC', ADEC: '.ADEC', OFF: '.OFF' },
    states: {
      WORK: { on: { SEND: { target: 'WORK', actions: [send('prep')] }, ok: 'WORK_GOT', rej: 'WORK_REFUSED' } },
      WORK_GOT: { tags: ['voted'] },
      WORK_REFUSED: { tags: ['refused'] },
      CDEC: { on: { SEND: { target: 'CDEC', actions: [send('com')] }, ack: 'CDEC_GOT' } },
      CDEC_GOT: { tags: ['acknowledged'] },
      ADEC: { on: { SEND: { target: 'ADEC', actions: [send('abt')] } } },
      OFF: {},
    },
  },
  ...['SEND', 'ok', 'rej', 'ack', 'WORK', 'CDEC', 'ADEC', 'OFF'],
);

const POST = { target: 'POSTED', actions: [send('ack')] };

function child(bug: Bug): RoleMachine {
  const promised = {
    com: POST,
    abt: 'RELEASED',
    TIMER: bug === 1 ? 'RELEASED' : 'READING',
    CRASH: 'DOWN_PREPARED',
  };
  return role(
    'child',
    {
      initial: 'IDLE',
      states: {
        IDLE: {
          on: {
            'prep.accepted': { target: 'PREPARED', actions: [send('ok')] },
            'prep.refused': { target: 'REJECTED', actions: [send('rej')] },
            CRASH: 'DOWN_IDLE',
          },
        },
        REJECTED: {},
        PREPARED: { on: { ...promised, LOG_UNREACHABLE: 'HOLD' } },
        HOLD: { on: promised },
        READING: {
          entry: [call({ operation: 'read' })],
          on: { 'READ.COMMIT': POST, 'READ.ABORT': 'RELEASED', 'READ.EMPTY': bug === 2 ? 'RELEASED' : 'CASING' },
        },
        CASING: { on: { CAS: 'SWAPPING', CRASH: 'DOWN_PREPARED' } },
        SWAPPING: {
          entry: [call(abort)],
          on: {
            'CAS.won': 'RELEASED',
            'CAS.refused.ABORT': 'RELEASED',
            'CAS.refused.COMMIT': POST,
            'CAS.unknown': 'HOLD',
          },
        },
        POSTED: { tags: ['posted'] },
        RELEASED: { tags: ['released'] },
        DOWN_IDLE: { on: { RESTART: 'IDLE' } },
        DOWN_PREPARED: { on: { RESTART: 'PREPARED' } },
      },
    },
    ...[
      'prep.accepted',
      'prep.refused',
      'com',
      'abt',
      'TIMER',
      'LOG_UNREACHABLE',
      'CAS',
      'CRASH',
      'RESTART',
      'CAS.unknown',
    ],
    ...['CAS.won', 'CAS.refused.COMMIT', 'CAS.refused.ABORT', 'READ.EMPTY', 'READ.COMMIT', 'READ.ABORT'],
  );
}

const holding = (value: 'COMMIT' | 'ABORT') => ({
  on: {
    READ: { actions: [answer(`READ.${value}`)] },
    'CAS.COMMIT': { actions: [answer(`CAS.refused.${value}`)] },
    'CAS.ABORT': { actions: [answer(`CAS.refused.${value}`)] },
  },
});

const log: RoleMachine = role(
  'log',
  {
    initial: 'EMPTY',
    states: {
      EMPTY: {
        on: {
          READ: { actions: [answer('READ.EMPTY')] },
          'CAS.COMMIT': { target: 'COMMIT', actions: [answer('CAS.won')] },
          'CAS.ABORT': { target: 'ABORT', actions: [answer('CAS.won')] },
        },
      },
      COMMIT: holding('COMMIT'),
      ABORT: holding('ABORT'),
    },
  },
  ...['READ', 'CAS.COMMIT', 'CAS.ABORT'],
);

/** At most one crash of the coordinator, and one of all children together. */
export function m1(children: number, bug: Bug = 0): Assembly {
  return {
    ...bare,
    children,
    head,
    leg,
    child: child(bug),
    log,
    eventsAtChild: ({ type }) =>
      (type as string) === 'prep' ? [{ type: 'prep.accepted' }, { type: 'prep.refused' }] : [{ type }],
    outcomes: (caller, access) => {
      if (access.operation === 'read') return ['answered'];
      if (access.guarded === true) return ['answered'];
      return caller === 'head' ? ['answered', 'reply to a change lost'] : ['answered', 'unreachable', 'reply lost'];
    },
    budgets: { 'coordinator crashes': 1, 'child crashes': 1 },
    facts: [
      every('all voted', children, 'voted'),
      every('all acknowledged', children, 'acknowledged'),
      some('some refused', children, 'refused'),
      some('some posted', children, 'posted'),
      some('some released', children, 'released'),
    ],
    triggers: [{ fact: 'some refused', event: { type: 'REFUSED' } }],
    spontaneous: [
      { name: 'C1, C5, C8 send', at: 'leg', event: { type: 'SEND' } },
      { name: 'C3 CasCommit', at: 'head', event: { type: 'COMMIT' }, when: 'all voted' },
      { name: 'C4 Deadline', at: 'head', event: { type: 'DEADLINE' } },
      { name: 'C7 Finish', at: 'head', event: { type: 'FINISH' }, when: 'all acknowledged' },
      { name: 'C9 Crash', at: 'head', event: { type: 'CRASH' }, budget: 'coordinator crashes' },
      { name: 'C10 Restart', at: 'head', event: { type: 'RESTART' } },
      { name: 'S6 TimerRead', at: 'child', event: { type: 'TIMER' } },
      { name: 'S7 unreachable', at: 'child', event: { type: 'LOG_UNREACHABLE' } },
      { name: 'S8 ChildCas', at: 'child', event: { type: 'CAS' } },
      { name: 'S9 Crash', at: 'child', event: { type: 'CRASH' }, budget: 'child crashes' },
      { name: 'S10 Restart', at: 'child', event: { type: 'RESTART' } },
    ],
  };
}

/** In M1 the invariant is Theorem 1. */
export const T1 = { id: 'T1', facts: ['some posted', 'some released'] } as const;
