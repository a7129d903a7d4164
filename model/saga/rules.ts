/**
 * The rules of a saga, one row for each decision that a draft may make differently. The machines are built from their
 * values. The first of `values` is the reference's, `wrong` values are for planted bugs, and `published` is the literal
 * reading of the source.
 */
import type { RuleTable, SwitchesOf, ValuesOf } from '../rule.ts';

export const SAGA_RULES = {
  /** Whether a call without an answer may be repeated under its key, in place of a query for its status. */
  sameKeyRetry: {
    values: ['true', 'false'],
    switch: { name: 'idem_retry_resolves', ambiguity: 'AMB-S01', published: 'true' },
    readBy: 'orchestrator',
    about: 'same-key retry as resolution',
  },
  /**
   * A status query answers "not found". Under `fenced`, that proves that the step has no effect only if the provider
   * refuses the request from then on. Under `plain` it always does, although the request may still be on its way.
   */
  negativeStatus: {
    values: ['fenced', 'plain'],
    switch: { name: 'negative_status', ambiguity: 'AMB-S02', published: 'plain' },
    readBy: 'orchestrator',
    about: 'when "not found" is final',
  },
  /** Whether the journal records the intent before a call, or only the result after it. */
  journalOrder: {
    values: ['intent_first', 'after'],
    switch: { name: 'journal_order', ambiguity: 'AMB-S03', published: 'intent_first' },
    readBy: 'orchestrator',
    about: 'journal against effect',
  },
  /** How a saga ends once its owner has accepted an effect that could not be reversed. */
  acceptanceClosesAs: {
    values: ['partially_resolved', 'compensated'],
    switch: { name: 'accept_closes_as', ambiguity: 'AMB-S04', published: 'compensated' },
    readBy: 'orchestrator',
    about: 'terminal state of an accepted rest',
  },
  /**
   * Whether the other inverses wait for a person after one has failed: always (`stop`), or as the workflow document
   * says (`policy`). `go on` never waits.
   */
  afterFailedInverse: {
    values: ['stop', 'policy'],
    wrong: ['go on'],
    switch: { name: 'after_failed_inverse', ambiguity: 'AMB-S05', published: 'stop' },
    readBy: 'orchestrator',
    about: 'after a failed inverse',
  },
  onTimeout: {
    values: ['unknown'],
    wrong: ['failed', 'reverse it at once'],
    clauses: ['SAGA-09', 'SAGA-51', 'SAGA-52'],
    readBy: 'orchestrator',
    about: 'what a call without an answer counts as',
  },
  keyOfRepeat: {
    values: ['the same'],
    wrong: ['a new one'],
    clauses: ['SAGA-15', 'SAGA-33', 'SAGA-54'],
    readBy: 'orchestrator',
    about: 'the idempotency key of a repeated call',
  },
  keyOfInverse: {
    values: ['its own'],
    wrong: ['that of the step'],
    clauses: ['SAGA-33'],
    readBy: 'orchestrator',
    about: 'the idempotency key of an inverse',
  },
  reversedOn: {
    values: ['a status that shows it'],
    wrong: ['the answer to the inverse'],
    clauses: ['SAGA-66', 'SAGA-67', 'SAGA-68'],
    readBy: 'orchestrator',
    about: 'when a step counts as reversed',
  },
  /** The transcript is the conversation of the language model that proposes the steps. */
  restartsFrom: {
    values: ['the journal'],
    wrong: ['the transcript'],
    clauses: ['SAGA-26', 'SAGA-27', 'SAGA-29'],
    readBy: 'orchestrator',
    about: "what a restarted orchestrator goes by: its journal, or the model's transcript, which lacks open calls",
  },
  remoteCompletion: {
    values: ['is checked'],
    wrong: ['counts as the effect'],
    clauses: ['SAGA-46'],
    readBy: 'orchestrator',
    about: 'what the end of a remote task proves',
  },
  orderOfInverses: {
    values: ['by dependency'],
    wrong: ['any'],
    clauses: ['SAGA-41', 'SAGA-80'],
    readBy: 'orchestrator',
    about: 'whether a step waits for the inverses of those that build on it',
  },
  entries: {
    values: ['are only added'],
    wrong: ['are overwritten'],
    clauses: ['SAGA-25', 'SAGA-60'],
    readBy: 'orchestrator',
    about: 'what happens to the entry "unknown" once the outcome is known',
  },
  onOpenBreaker: {
    values: ['wait'],
    wrong: ['failed'],
    clauses: ['SAGA-55'],
    readBy: 'orchestrator',
    about: 'what an open circuit breaker does to a step that is unknown',
  },
  migration: {
    values: ['keeps keys'],
    wrong: ['drops keys'],
    clauses: ['SAGA-78'],
    readBy: 'orchestrator',
    about: 'what a migration of the journal does to idempotency keys',
  },
  rulesOfInverse: {
    values: ['of the version that the saga began under'],
    wrong: ['of the newest version'],
    clauses: ['SAGA-79'],
    readBy: 'orchestrator',
    about: 'which version of the workflow says how a step is reversed',
  },
  stateOfTarget: {
    values: ['is a condition of the inverse'],
    wrong: ['is left out'],
    clauses: ['SAGA-32', 'SAGA-35'],
    readBy: 'orchestrator',
    about: 'whether an inverse names the state of the target in which it applies',
  },
  authorityForInverse: {
    values: ['is asked for'],
    wrong: ['is taken for granted'],
    clauses: ['SAGA-40', 'SAGA-63'],
    readBy: 'orchestrator',
    about: 'whether somebody has to permit an inverse',
  },
  manualDecision: {
    values: ['is an entry of its own'],
    wrong: ['changes the entry of the step'],
    clauses: ['SAGA-60', 'SAGA-61'],
    readBy: 'orchestrator',
    about: 'how the decision of a person comes into the journal',
  },
  reviewer: {
    values: ['somebody else'],
    wrong: ['who approved the step'],
    clauses: ['SAGA-64'],
    readBy: 'orchestrator',
    about: 'who permits an inverse, if the workflow separates duties',
  },
  /** The step is an atomic commit across several services, and only some of them have made their effect. */
  effectInPart: {
    values: ['is reversed'],
    wrong: ['counts as none', 'counts as the whole'],
    clauses: ['CEF-CMP-12', 'CEF-CMP-13', 'SAGA-06'],
    readBy: 'orchestrator',
    about: 'a step that is a composite of which only a part has posted',
  },
  containment: {
    values: ['is waited for'],
    wrong: ['is taken for granted'],
    clauses: ['CEF-CMP-06'],
    readBy: 'orchestrator',
    about: 'whether a composite counts as reversed before its compensation acts cover all that it has posted',
  },
  discharge: {
    values: ['is waited for'],
    wrong: ['is taken for granted'],
    clauses: ['GATE-30'],
    readBy: 'orchestrator',
    about: 'whether a remote task counts as reversed before the other organization has acknowledged it',
  },
  acknowledgment: {
    values: ['is checked'],
    wrong: ['counts as the reversal'],
    clauses: ['SAGA-66', 'SAGA-67'],
    readBy: 'orchestrator',
    about: 'what it proves that others report an inverse as done',
  },
  onServerError: {
    values: ['unknown'],
    wrong: ['failed'],
    clauses: ['SAGA-48', 'SAGA-52'],
    readBy: 'orchestrator',
    about: 'what an answer of 500, 502 or 504 counts as',
  },
  onStoredError: {
    values: ['unknown'],
    wrong: ['failed'],
    clauses: ['SAGA-48', 'SAGA-52'],
    readBy: 'orchestrator',
    about: 'what an error counts as that the provider has stored under the key',
  },
  onBusyKey: {
    values: ['unknown'],
    wrong: ['failed'],
    clauses: ['SAGA-48', 'SAGA-52'],
    readBy: 'orchestrator',
    about: 'what it counts as that an earlier call under the key is still running',
  },
  onThrottling: {
    values: ['unknown'],
    wrong: ['failed'],
    clauses: ['SAGA-48', 'SAGA-55'],
    readBy: 'orchestrator',
    about: 'what an answer of 429 counts as',
  },
  afterKeyExpiry: {
    values: ['only ask'],
    wrong: ['repeat'],
    clauses: ['SAGA-51', 'SAGA-54'],
    readBy: 'orchestrator',
    about: 'what follows a call without an answer once the provider has forgotten its key',
  },
  onBounce: {
    values: ['hand it to the owner'],
    wrong: ['ignore it'],
    clauses: ['SAGA-66', 'SAGA-68'],
    readBy: 'orchestrator',
    about: 'what happens when a confirmed inverse is taken back',
  },
  holdsAtSuccess: {
    values: ['are queried'],
    wrong: ['are taken for granted'],
    clauses: ['SAGA-14', 'SAGA-74'],
    readBy: 'orchestrator',
    about: 'whether the providers are asked for their holds after the last step',
  },
  onRepeatedInverse: {
    values: ['answer as before'],
    wrong: ['reverse again'],
    clauses: ['SAGA-33'],
    readBy: 'provider',
    about: 'the answer to an inverse that is called again under the same key',
  },
} as const satisfies RuleTable;

export type SagaRules = ValuesOf<typeof SAGA_RULES>;
export type SagaSwitches = SwitchesOf<typeof SAGA_RULES>;
