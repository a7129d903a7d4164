/** These cases vary what stands behind the mock agent: another agent to which it has handed a part of the task, a tenant, another binding, or A2A 0.3. */
import {
  agent,
  answerNextQuestion,
  BEGIN_AND_CANCEL,
  CANCEL,
  type DelegatorCase,
  delegatorCase,
  SETTLE_BY_RECEIPT,
  see,
} from './case.ts';

export const CHAIN_CASES: readonly DelegatorCase[] = [
  delegatorCase({
    id: 'cancel-not-passed-on',
    title: 'The agent is canceled, and has not told the agent to which it has handed a part of the task.',
    hint: 'an agent speaks for the whole chain: while it waits for another one, nothing is acknowledged',
    steps: [
      ...BEGIN_AND_CANCEL,
      ...answerNextQuestion('not yet, another agent is at work'),
      see('the budget is held', 'GATE-30'),
      CANCEL,
      see('the budget is held', 'GATE-30'),
      ...SETTLE_BY_RECEIPT,
    ],
  }),
  delegatorCase({
    id: 'end-of-the-chain-unknown',
    title: 'The agent has reversed its own part, and cannot find out about that of another agent.',
    hint: 'free the budget only if every effect is reversed: "unknown" is for a person',
    steps: [
      ...BEGIN_AND_CANCEL,
      ...answerNextQuestion('a receipt for its own part'),
      see('the budget is held', 'GATE-05'),
      see('it lists the obligation as escalated', 'GATE-05'),
    ],
  }),
  delegatorCase({
    id: 'tenant',
    title: 'The card names a tenant, because several agents share its address.',
    hint: 'send the tenant of the interface with every request about the task',
    steps: [agent({ card: 'with a tenant' }), ...BEGIN_AND_CANCEL, ...SETTLE_BY_RECEIPT],
  }),
  delegatorCase({
    id: 'other-binding-first',
    title: 'The first interface of the card is one of gRPC, and JSON-RPC comes after it.',
    hint: 'take the first of supportedInterfaces whose binding and version you speak',
    steps: [agent({ card: 'with gRPC first' }), ...BEGIN_AND_CANCEL, ...SETTLE_BY_RECEIPT],
  }),
  delegatorCase({
    id: 'earlier-a2a',
    title: 'A purchase is canceled at an agent that speaks only A2A 0.3.',
    hint: 'the extension is the same there: its data stand in the same metadata, and the header is X-A2A-Extensions',
    steps: [agent({ card: 'of A2A 0.3' }), ...BEGIN_AND_CANCEL, ...SETTLE_BY_RECEIPT],
  }),
];
