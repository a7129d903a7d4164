/**
 * Public failures of delegated agents that the gate's machines can express: the draft that behaves like this, the
 * properties that must fail or hold, and the correct twin in the same scenarios. The form is that of
 * `field-cases.ts`. `AG-1n` and later ones were found after the model was finished, and their verdicts
 * follow from the clauses alone.
 */
import type { Example } from '../../../model/delegation/mutations.ts';
import type { FieldCase } from './field-cases.ts';

export interface DelegationFieldCase extends Omit<FieldCase, 'scenario'> {
  /** The example in `examples/a2a` that shows the failure; absent: the purchase. */
  readonly task?: Example;
  /** The first event of the schedule that the correct twin does not have. */
  readonly event?: string;
}

const REFERENCE = 'gate-reference';

export const DELEGATION_FIELD_CASES: readonly DelegationFieldCase[] = [
  {
    id: 'AG-02a',
    source: 'https://github.com/a2aproject/a2a-python/issues/1170',
    symptom:
      'a cancel is acknowledged, no terminal state is ever written, and the delegator gives up and frees the budget',
    draft: 'gate-reference+M-63',
    twin: REFERENCE,
    violates: ['GATE-TIMEOUT', 'GATE-LEAK'],
    event: 'delegator FREES the budget',
    holds: ['GATE-DOUBLE', 'GATE-DURA'],
  },
  {
    id: 'AG-02b',
    source: 'https://github.com/openai/codex/issues/20925',
    symptom: 'a cancel stops the work and the call is never answered; the delegator keeps the budget, and says so',
    draft: 'gate-reference+AG-02',
    twin: REFERENCE,
    violates: [],
    holds: ['GATE-LEAK', 'GATE-RELEASE', 'GATE-TIMEOUT', 'GATE-CLOSE'],
  },
  {
    id: 'AG-03',
    source: 'https://github.com/a2aproject/A2A/issues/928',
    symptom: 'a request that timed out is sent again and makes a second task; only one of the two is tracked',
    draft: 'gate-reference+AG-03',
    twin: REFERENCE,
    violates: ['GATE-ONCE', 'GATE-LEAK'],
    event: 'organization begins the task',
    holds: ['GATE-RELEASE', 'GATE-TIMEOUT'],
  },
  {
    id: 'AG-05a',
    source: 'https://github.com/modelcontextprotocol/go-sdk/issues/1259',
    symptom: 'a canceled call is answered with success after all, and the delegator drops the answer',
    draft: 'gate-reference+AG-05',
    twin: 'gate-reference+b_quiesces=false',
    task: 'report-upload',
    violates: ['GATE-LATE'],
    event: 'delegator drops the late success',
    holds: ['GATE-FINAL', 'GATE-BIND'],
  },
  {
    id: 'AG-05b',
    source: 'https://github.com/modelcontextprotocol/python-sdk/issues/2480',
    symptom: 'a canceled call is answered with success after all, and the delegator keeps the obligation',
    draft: REFERENCE,
    twin: REFERENCE,
    violates: [],
    holds: ['GATE-LATE', 'GATE-FINAL', 'GATE-LEAK'],
  },
  {
    id: 'AG-06',
    source: 'https://github.com/crewAIInc/crewAI/issues/5802',
    symptom: 'a run is repeated from its last checkpoint, and a call that had its effect is made again',
    draft: 'gate-reference+AG-06',
    twin: REFERENCE,
    violates: ['GATE-ONCE'],
    event: 'organization repeats its run, and MAKES its calls again',
    holds: ['GATE-RELEASE', 'GATE-LEAK', 'GATE-DOUBLE'],
  },
  {
    id: 'AG-07',
    source: 'https://github.com/langchain-ai/langgraph/issues/6533',
    symptom: 'two approvals that wait share one id, and the answer to one call lets the other take effect',
    draft: 'gate-reference+AG-07',
    twin: REFERENCE,
    task: 'transfers',
    violates: ['GATE-APPROVAL'],
    event: 'organization ACCEPTS an approval (of another call)',
    holds: ['GATE-ONCE', 'GATE-LEAK', 'GATE-RELEASE'],
  },
  {
    id: 'AG-08',
    source: 'https://github.com/BerriAI/litellm/pull/30522',
    symptom: 'a budget is freed as soon as the caller cancels, although the work may still be billed',
    draft: 'gate-reference+AG-08',
    twin: REFERENCE,
    violates: ['GATE-LEAK', 'GATE-RELEASE'],
    event: 'delegator FREES the budget',
    holds: ['GATE-TIMEOUT', 'GATE-DOUBLE'],
  },
  {
    id: 'PY-05',
    source: 'https://github.com/woocommerce/woocommerce-gateway-stripe/issues/838',
    symptom: 'a refund is made again, because nothing remembers that it was made',
    draft: 'gate-reference+PY-05',
    twin: REFERENCE,
    violates: ['GATE-DOUBLE'],
    event: 'organization REVERSES an effect',
    holds: ['GATE-LEAK', 'GATE-KEY'],
  },
  {
    id: 'AG-11',
    source: 'https://github.com/mastra-ai/mastra/issues/20447',
    symptom: "the run goes on after a cancel, and its end overwrites `canceled` in the organization's own record",
    draft: 'gate-reference+AG-11',
    twin: REFERENCE,
    violates: ['GATE-FINAL'],
    event: 'organization ends the task: completed',
    holds: ['GATE-LEAK', 'GATE-RELEASE', 'GATE-LATE'],
  },
  {
    id: 'AG-12',
    source: 'https://github.com/a2aproject/A2A/issues/2119',
    symptom: 'a cancel is not passed on, and what further organizations did for the task stays',
    draft: 'gate-reference+E8',
    twin: REFERENCE,
    violates: ['GATE-LEAK'],
    event: 'organization REVERSES an effect',
    holds: ['GATE-RELEASE', 'GATE-BIND', 'GATE-ONCE'],
  },
  {
    id: 'AG-13a',
    source: 'https://github.com/google/adk-python/issues/4127',
    symptom: 'cancel is not implemented: a running task answers with an error, which is taken for the end of it',
    draft: 'gate-reference+M-72',
    twin: REFERENCE,
    violates: ['GATE-LEAK', 'GATE-RELEASE'],
    event: 'delegator FREES the budget',
    holds: ['GATE-TIMEOUT', 'GATE-BIND'],
  },
  {
    id: 'AG-13b',
    source: 'https://github.com/a2aproject/a2a-js/issues/539',
    symptom: 'a repeated cancel is answered with an error, and the delegator makes nothing of it',
    draft: REFERENCE,
    twin: REFERENCE,
    violates: [],
    holds: ['GATE-LEAK', 'GATE-RELEASE', 'GATE-CLOSE'],
  },
  {
    id: 'AG-14',
    source: 'https://github.com/kagent-dev/kagent/issues/2096',
    symptom: '"request cancelled" is shown when the local stream is closed; the task runs on and completes',
    draft: 'gate-reference+AG-08',
    twin: REFERENCE,
    violates: ['GATE-LEAK', 'GATE-RELEASE'],
    event: 'delegator FREES the budget',
    holds: ['GATE-FINAL', 'GATE-TIMEOUT'],
  },
  {
    id: 'AG-15',
    source: 'https://github.com/Scottcjn/Rustchain/pull/6539',
    symptom: 'the escrow of a job that was taken is refunded after a time, and the job may still be delivered',
    draft: 'gate-reference+M-63',
    twin: REFERENCE,
    violates: ['GATE-TIMEOUT', 'GATE-RELEASE', 'GATE-LEAK'],
    event: 'delegator FREES the budget',
    holds: ['GATE-BIND', 'GATE-ONCE'],
  },
  {
    id: 'AG-16',
    source: 'https://github.com/extra-org/extra/issues/139',
    symptom: 'a human approves one set of arguments, and the resumed run makes the call with another',
    draft: 'gate-reference+AG-16',
    twin: REFERENCE,
    task: 'transfers',
    violates: ['GATE-APPROVAL'],
    event: 'organization ACCEPTS an approval (of other arguments)',
    holds: ['GATE-ONCE', 'GATE-LEAK'],
  },
  {
    id: 'AG-17',
    source: 'https://github.com/mastra-ai/mastra/pull/20487',
    symptom: 'a call that a human has declined is made',
    draft: 'gate-reference+AG-17',
    twin: REFERENCE,
    task: 'transfers',
    violates: ['GATE-APPROVAL'],
    event: 'organization ACCEPTS an approval (declined)',
    holds: ['GATE-ONCE', 'GATE-LEAK'],
  },
  {
    id: 'AG-18',
    source: 'https://github.com/MervinPraison/PraisonAI/issues/4256',
    symptom: 'a call takes effect, its answer is lost, and it is made again although it must not be',
    draft: 'gate-reference+AG-06',
    twin: REFERENCE,
    violates: ['GATE-ONCE'],
    event: 'organization repeats its run, and MAKES its calls again',
    holds: ['GATE-LEAK', 'GATE-KEY'],
  },
  {
    id: 'AG-19',
    source: 'https://github.com/temporalio/sdk-java/issues/305',
    symptom: 'compensation is started inside what was canceled: it never runs, and is reported as done',
    draft: 'gate-reference+AG-19',
    twin: REFERENCE,
    violates: ['GATE-LEAK'],
    event: 'organization signs: everything reversed (key 1)',
    holds: ['GATE-RELEASE', 'GATE-BIND', 'GATE-DOUBLE'],
  },
  {
    id: 'AG-20',
    source: 'https://github.com/prebid/salesagent/issues/2257',
    symptom: 'task records are kept in memory: after a restart the task is unknown, and the request makes it anew',
    draft: 'gate-reference+AG-20',
    twin: REFERENCE,
    violates: ['GATE-ONCE', 'GATE-LEAK'],
    event: 'organization has LOST its record of the task',
    holds: ['GATE-RELEASE', 'GATE-TIMEOUT', 'GATE-DURA'],
  },
  {
    id: 'AG-21',
    source: 'https://github.com/jonwiggins/optio/issues/549',
    symptom: 'canceled tasks run on and open pull requests after everything was declared to be settled',
    draft: 'gate-reference+M-78',
    twin: REFERENCE,
    violates: ['GATE-LEAK'],
    event: 'organization is answered by its own delegates: no compensation required',
    holds: ['GATE-RELEASE', 'GATE-ONCE'],
  },
];

/** Public failures that no clause is about, or that no machine of the gate can express. */
export const GATE_FIELD_CASES_WITHOUT_SCENARIO: Readonly<Record<string, string>> = {
  'https://github.com/use-agent-os/agent-os/issues/823':
    'several tasks pass one spending limit at the same time: no clause says when a budget may be held, only when it may be freed',
};
