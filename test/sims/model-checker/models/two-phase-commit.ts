/**
 * Classic two-phase commit with a set of messages, and transaction commit, which it implements: Gray and Lamport, "Consensus
 * on Transaction Commit", the TLA+ modules TwoPhase and TCommit. The counts of TLC are published.
 */
import type { Assembly } from '../../../../sims/model-checker/assembly.ts';
import { absent, bare, every, none, role, send, some, tell } from './parts.ts';

/** The leg is what the transaction manager knows of one resource manager: whether it has heard Prepared. */
export function twoPhaseCommit(children: number): Assembly {
  return {
    ...bare,
    children,
    log: absent('no log'),
    head: role(
      'transaction manager',
      {
        initial: 'init',
        states: {
          init: {
            on: {
              COMMIT: { target: 'committed', actions: [tell('COMMIT')] },
              ABORT: { target: 'aborted', actions: [tell('ABORT')] },
            },
          },
          committed: {},
          aborted: {},
        },
      },
      'COMMIT',
      'ABORT',
    ),
    leg: role(
      'what it has heard',
      {
        initial: 'idle',
        on: {},
        states: {
          idle: {
            on: {
              prepared: 'heard',
              COMMIT: { target: 'idle_closed', actions: [send('commit')] },
              ABORT: { target: 'idle_closed', actions: [send('abort')] },
            },
          },
          heard: {
            tags: ['heard'],
            on: {
              prepared: 'heard',
              COMMIT: { target: 'heard_closed', actions: [send('commit')] },
              ABORT: { target: 'heard_closed', actions: [send('abort')] },
            },
          },
          idle_closed: {},
          heard_closed: {},
        },
      },
      'prepared',
      'COMMIT',
      'ABORT',
    ),
    child: role(
      'resource manager',
      {
        initial: 'working',
        on: { commit: '.committed', abort: '.aborted' },
        states: {
          working: { on: { PREPARE: { target: 'prepared', actions: [send('prepared')] }, CHOOSE_ABORT: 'aborted' } },
          prepared: {},
          committed: { tags: ['committed'] },
          aborted: { tags: ['aborted'] },
        },
      },
      'PREPARE',
      'CHOOSE_ABORT',
      'commit',
      'abort',
    ),
    facts: [
      every('all heard', children, 'heard'),
      some('some committed', children, 'committed'),
      some('some aborted', children, 'aborted'),
    ],
    spontaneous: [
      { name: 'TMCommit', at: 'head', event: { type: 'COMMIT' }, when: 'all heard' },
      { name: 'TMAbort', at: 'head', event: { type: 'ABORT' } },
      { name: 'RMPrepare', at: 'child', event: { type: 'PREPARE' } },
      { name: 'RMChooseToAbort', at: 'child', event: { type: 'CHOOSE_ABORT' } },
    ],
  };
}

export function transactionCommit(children: number): Assembly {
  return {
    ...bare,
    children,
    log: absent('no log'),
    head: absent('no transaction manager'),
    leg: absent('nobody listens'),
    child: role(
      'resource manager',
      {
        initial: 'working',
        states: {
          working: { on: { PREPARE: 'prepared', ABORT: 'aborted' } },
          prepared: { tags: ['may commit'], on: { COMMIT: 'committed', ABORT: 'aborted' } },
          committed: { tags: ['may commit', 'committed'] },
          aborted: {},
        },
      },
      'PREPARE',
      'COMMIT',
      'ABORT',
    ),
    facts: [every('can commit', children, 'may commit'), none('not committed', 'committed')],
    spontaneous: [
      { name: 'Prepare', at: 'child', event: { type: 'PREPARE' } },
      { name: 'Decide to commit', at: 'child', event: { type: 'COMMIT' }, when: 'can commit' },
      { name: 'Decide to abort', at: 'child', event: { type: 'ABORT' }, when: 'not committed' },
    ],
  };
}
