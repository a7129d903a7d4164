/**
 * Classic two-phase commit, as J. Gray and L. Lamport write it down in "Consensus on Transaction Commit" (ACM Transactions on Database
 * Systems 31(1), 2006; the TLA+ module TwoPhase). Messages are never taken back: one that was sent may arrive at any later time, again, or
 * never. With three participants there are 288 states, as the authors' own tool counts them.
 *
 *     finality verify examples/protocols/two-phase-commit.ts
 *     finality sim    examples/protocols/two-phase-commit.ts
 *     finality mutate examples/protocols/two-phase-commit.ts
 */
import { coordinatorIs, defineProtocol, every, send, some, tell } from 'composite-finality';

export default defineProtocol({
  name: 'two-phase-commit',
  participants: 3,

  /** The transaction manager decides once. */
  coordinator: {
    initial: 'undecided',
    states: {
      undecided: {
        on: {
          COMMIT: { target: 'committed', actions: tell('COMMIT') },
          ABORT: { target: 'aborted', actions: tell('ABORT') },
        },
      },
      committed: { tags: 'has committed' },
      aborted: {},
    },
  },

  /** What it remembers of one participant: whether it has heard that the participant is prepared. */
  memory: {
    initial: 'waiting',
    states: {
      waiting: {
        on: {
          prepared: 'heard',
          COMMIT: { target: 'told', actions: send('commit') },
          ABORT: { target: 'told', actions: send('abort') },
        },
      },
      heard: {
        tags: 'heard',
        on: {
          prepared: 'heard',
          COMMIT: { target: 'heard and told', actions: send('commit') },
          ABORT: { target: 'heard and told', actions: send('abort') },
        },
      },
      told: {},
      'heard and told': {},
    },
  },

  /** A resource manager: it may refuse until it has promised, and then does what it is told. */
  participant: {
    initial: 'working',
    on: { commit: '.committed', abort: '.aborted' },
    states: {
      working: {
        tags: 'may refuse',
        on: { PREPARE: { target: 'prepared', actions: send('prepared') }, REFUSE: 'aborted' },
      },
      prepared: {},
      committed: { tags: ['committed', 'decided'] },
      aborted: { tags: ['aborted', 'decided'] },
    },
  },

  events: [
    { name: 'a participant prepares', to: 'participant', event: 'PREPARE' },
    { name: 'every participant has prepared', to: 'coordinator', event: 'COMMIT', when: every('heard') },
    { name: 'the coordinator gives up', to: 'coordinator', event: 'ABORT', after: 500 },
  ],
  mishaps: [{ name: 'a participant refuses', to: 'participant', event: 'REFUSE' }],

  properties: [
    {
      id: 'AGREEMENT',
      rule: 'no participant commits if another one has aborted',
      never: [some('committed'), some('aborted')],
    },
    {
      id: 'END',
      rule: 'in the end every participant has committed or aborted',
      finally: [every('decided')],
    },
    {
      id: 'PROMISE',
      rule: 'the coordinator commits only once no participant can refuse any more',
      never: [coordinatorIs('has committed'), some('may refuse')],
    },
  ],
});
