/** Two-phase commit as a small definition that tests can change. */
import { type ClosedProtocol, closedProtocol } from '../../../../extras/own-models/protocol/model/closed-protocol.ts';
import {
  coordinatorIs,
  every,
  type ProtocolDefinition,
  send,
  some,
  tell,
} from '../../../../extras/own-models/protocol/model/definition.ts';
import { ProtocolSystem } from '../../../../extras/own-models/protocol/system.ts';

export const TWO_PHASE_COMMIT: ProtocolDefinition = {
  name: 'small',
  participants: 2,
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
  memory: {
    initial: 'waiting',
    states: {
      waiting: { on: { prepared: 'heard', COMMIT: { actions: send('commit') }, ABORT: { actions: send('abort') } } },
      heard: { tags: 'heard', on: { COMMIT: { actions: send('commit') }, ABORT: { actions: send('abort') } } },
    },
  },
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
    { name: 'all have prepared', to: 'coordinator', event: 'COMMIT', when: every('heard') },
    { name: 'the coordinator gives up', to: 'coordinator', event: 'ABORT', after: 500 },
  ],
  faults: [{ name: 'a participant refuses', to: 'participant', event: 'REFUSE' }],
  properties: [
    { id: 'AGREEMENT', rule: 'nobody commits beside an abort', never: [some('committed'), some('aborted')] },
    { id: 'PROMISE', rule: 'no refusal after COMMIT', never: [coordinatorIs('has committed'), some('may refuse')] },
    { id: 'END', rule: 'everybody decides', finally: [every('decided')] },
  ],
};

/** One vote is enough: the fault that the page of protocols ends with. */
export const HASTY: ProtocolDefinition = {
  ...TWO_PHASE_COMMIT,
  events: TWO_PHASE_COMMIT.events.map((each) => (each.event === 'COMMIT' ? { ...each, when: some('heard') } : each)),
};

export function closedOf(definition: ProtocolDefinition): ClosedProtocol {
  const closed = closedProtocol(definition);
  if (!closed.ok) throw new Error(JSON.stringify(closed.problems));
  return closed.value;
}

export const systemOf = (definition: ProtocolDefinition): ProtocolSystem =>
  new ProtocolSystem({ name: `${definition.name}.ts`, protocol: closedOf(definition) });
