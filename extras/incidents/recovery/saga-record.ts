/**
 * `sagaRecord` folds the entries of one saga into a record: what was called under which key, which responses came, and what a person has
 * decided. The record only holds facts, and `step-effect.ts` draws the conclusions from them. For example, `step.called` and
 * `step.timed.out` leave one call with `is: 'timed out'` in the step's `calls`.
 */
import { childOf, type ObservationOf } from '../../../model/observation.ts';
import {
  isInverseTakenBack,
  outcomeOfSagaAnswer,
  type ReversalProof,
  type SagaEnd,
} from '../../../model/saga/observations.ts';
import type { WorkflowDocument } from '../../../model/saga/workflow-document.ts';
import type { SagaObservation } from '../../sagas/model/journal-details.ts';
import { isOpen, type KeyedCall, withCallStatus, withResponse, withTimeout, withTry } from './calls.ts';
import type { JournalEntry } from './entry.ts';

/** This is the result of one status query. */
export interface StatusQueryResult {
  readonly at: number;
  readonly status: 'committed' | 'absent' | 'unknown';
}

/** An owner has decided to leave an effect as it is. */
export interface Acceptance {
  readonly at: number;
  readonly by: string;
  readonly authority?: string;
  readonly evidence?: string;
}

export interface StepRecord {
  readonly step: string;
  /** The step depends on these steps. */
  readonly after: readonly string[];
  /** The workflow may leave the step out. */
  readonly isConditional?: boolean;
  /** These are the keys of inverses that have bounced, which means that they were confirmed and then taken back. */
  readonly bouncedKeys?: readonly (string | null)[];
  /** This counts the calls of the inverse that have had no response. */
  readonly unansweredInverses: number;
  /** The step's provider remembers a key for so long. */
  readonly keyLifetimeMs?: number;
  readonly amount?: string;
  readonly owner?: string;
  readonly calls: readonly KeyedCall[];
  readonly inverses: readonly KeyedCall[];
  readonly checks: readonly StatusQueryResult[];
  /** This is the time at which the effect was last known to exist. */
  readonly committedAt: number | null;
  /** This is the id that the provider has given to the effect. */
  readonly remoteId?: string;
  readonly deadline?: number;
  readonly reversibleUntil?: number;
  readonly inverseDeadline?: number;
  /** These count the real effects, and their reversals in percent of one effect. An orchestrator's own journal does not show them. */
  readonly realEffectCount: number;
  readonly reversedPercent: number;
  /** A status query or the entry `compensated` shows that the inverse took effect, which its response alone does not. */
  readonly isReversalShown: boolean;
  /** The step is a composite, of whose sinks only some have posted, and the others never will. */
  readonly isPartlyPosted: boolean;
  /** Other parties must give these proofs of the reversal, if the journal says so (AMB-X02). `proved` has the time of each proof that was given. */
  readonly requiredProofs: readonly ReversalProof[];
  readonly proved: ReadonlyMap<ReversalProof, number>;
  readonly acceptance?: Acceptance;
}

export interface SagaRecord {
  readonly saga: string;
  readonly isStarted: boolean;
  readonly startedAt: number;
  readonly lastAt: number;
  readonly details: JournalEntry['details'];
  readonly document?: WorkflowDocument;
  readonly steps: ReadonlyMap<string, StepRecord>;
  readonly reconciled: { readonly at: number; readonly holds: boolean } | null;
  readonly acceptance?: Acceptance;
  readonly escalated: { readonly at: number; readonly to?: string; readonly reason?: string } | null;
  readonly closed: { readonly at: number; readonly as: SagaEnd } | null;
  /** This counts the entries after the saga's end that change something. */
  readonly entriesAfterEnd: number;
  readonly entriesLost: number;
  /** The trace ends with the statement that nothing was under way any more. */
  readonly endsWithNothingInFlight: boolean;
}

/** Records are changed in place while the entries are added up, because a copy for each entry costs most of the time. */
type Writable<T> = { -readonly [K in keyof T]: T[K] };
type MutableStep = Writable<StepRecord>;
type MutableSaga = Writable<Omit<SagaRecord, 'steps'>> & { readonly steps: Map<string, MutableStep> };

const NOT_PROVED: StepRecord['proved'] = new Map();

/** Returns the step of this name, and adds it if the saga does not have it yet. */
function stepIn({ steps }: MutableSaga, name: string): MutableStep {
  const step = steps.get(name) ?? {
    step: name,
    after: [],
    calls: [],
    inverses: [],
    unansweredInverses: 0,
    checks: [],
    committedAt: null,
    realEffectCount: 0,
    reversedPercent: 0,
    isReversalShown: false,
    isPartlyPosted: false,
    requiredProofs: [],
    proved: NOT_PROVED,
  };
  steps.set(name, step);
  return step;
}

/** The entries must be in order. `knownAt` stands for the saga's times if none of its entries can be read. */
export function sagaRecord(saga: string, entries: readonly JournalEntry[], knownAt = 0): SagaRecord {
  const first = entries[0]?.observation.at ?? knownAt;
  const record: MutableSaga = {
    saga,
    isStarted: false,
    startedAt: first,
    lastAt: first,
    details: {},
    steps: new Map(),
    reconciled: null,
    escalated: null,
    closed: null,
    entriesAfterEnd: 0,
    entriesLost: 0,
    endsWithNothingInFlight: false,
  };
  for (const entry of entries) addToSaga(record, withBounce(record, entry));
  return record;
}

/** Marks the failure of a confirmed inverse as a bounce, if every call has had its response. `properties/saga/` follows the same rule. */
function withBounce({ steps, closed, reconciled }: SagaRecord, entry: JournalEntry): JournalEntry {
  const { observation } = entry;
  if (observation.type !== 'inverse.answered' || observation.bounced !== undefined) return entry;
  const step = steps.get(observation.child ?? observation.party);
  const last = step?.inverses.at(-1);
  if (outcomeOfSagaAnswer(observation) !== 'failed' || step?.unansweredInverses !== 0 || last?.is !== 'done')
    return entry;
  const isConfirmed = step.reversedPercent > 0 || closed !== null || reconciled?.holds === true;
  return isConfirmed ? { ...entry, observation: { ...observation, bounced: true } } : entry;
}

function addToSaga(saga: MutableSaga, entry: JournalEntry): void {
  const { observation, details } = entry;
  const { at, type } = observation;
  const isAfterEnd =
    saga.closed !== null && type !== 'saga.ended' && type !== 'saga.closed' && type !== 'key.forgotten';
  /** An inverse that bounces has to be made again, also after the end. */
  if (isAfterEnd && !isInverseTakenBack(observation) && ![...saga.steps.values()].some((step) => step.bouncedKeys))
    saga.entriesAfterEnd += 1;
  saga.lastAt = Math.max(saga.lastAt, at);
  /** The real state has changed since the reconciliation, which therefore proves nothing any more. */
  if (saga.reconciled !== null && (INVALIDATE_RECONCILIATION.includes(type) || isInverseTakenBack(observation)))
    saga.reconciled = null;
  switch (type) {
    case 'saga.started':
      applyStart(saga, observation, entry);
      return;
    case 'saga.reconciled':
      saga.reconciled = { at, holds: observation.holds };
      return;
    case 'saga.escalated': {
      const { owner: to, reason } = details;
      saga.escalated = { at, ...(to && { to }), ...(reason && { reason }) };
      return;
    }
    case 'saga.closed':
      saga.closed = { at, as: observation.state };
      return;
    case 'saga.ended':
      saga.endsWithNothingInFlight = observation.quiet;
      return;
    default: {
      const name = childOf(observation);
      if (type === 'journal.lost') saga.entriesLost += 1;
      if (name !== undefined) addToStep(stepIn(saga, name), entry);
      else if (type === 'residual.accepted') saga.acceptance = acceptanceIn(entry);
    }
  }
}

function applyStart(
  saga: MutableSaga,
  { at, steps }: ObservationOf<'saga.started'>,
  { details, document, stepDetails }: JournalEntry,
): void {
  /** If a step is listed twice, the last item counts. */
  for (const [name, item] of new Map(steps.map((each) => [each.step, each]))) {
    const step = stepIn(saga, name);
    step.after = item.after ?? [];
    step.requiredProofs = item.closures ?? [];
    if (item.conditional) step.isConditional = true;
    if (item.forgetsKeysAfterMs) step.keyLifetimeMs = item.forgetsKeysAfterMs;
    Object.assign(step, stepDetails[name]);
  }
  saga.isStarted = true;
  saga.startedAt = at;
  saga.details = details;
  if (document) saga.document = document;
}

const INVALIDATE_RECONCILIATION: readonly SagaObservation['type'][] = [
  'step.called',
  'step.committed',
  'inverse.called',
  'inverse.committed',
];

function addToStep(step: MutableStep, entry: JournalEntry): void {
  const { observation, details } = entry;
  const { at } = observation;
  if (details.amount) step.amount = details.amount;
  if (details.reversibleUntil !== undefined) step.reversibleUntil = details.reversibleUntil;
  switch (observation.type) {
    case 'journal.appended':
      addJournaled(step, observation.entry, entry);
      return;
    case 'step.called':
      step.calls = withTry(step.calls, observation.key, at);
      if (details.deadline !== undefined) step.deadline = details.deadline;
      return;
    case 'step.answered':
      step.calls = withResponse(step.calls, observation, entry);
      if (observation.outcome !== 'ok' && observation.outcome !== 'in part') return;
      step.isPartlyPosted = observation.outcome === 'in part';
      noteCommitted(step, entry);
      return;
    case 'key.forgotten': {
      const forget = (call: KeyedCall): KeyedCall =>
        call.key === observation.key ? { ...call, isForgotten: true } : call;
      step.calls = step.calls.map(forget);
      step.inverses = step.inverses.map(forget);
      return;
    }
    case 'step.timed.out':
      step.calls = withTimeout(step.calls, at);
      return;
    case 'step.resolved':
      addStatus(step, observation.status, entry);
      return;
    case 'step.committed':
      step.realEffectCount += 1;
      step.isPartlyPosted ||= observation.isPart === true;
      noteCommitted(step, entry);
      return;
    case 'inverse.called':
      step.inverses = withTry(step.inverses, observation.key, at);
      step.unansweredInverses += 1;
      if (details.deadline !== undefined) step.inverseDeadline = details.deadline;
      return;
    case 'inverse.answered':
      if (isInverseTakenBack(observation)) addBounce(step, entry);
      else {
        step.inverses = withResponse(step.inverses, observation, entry);
        step.unansweredInverses = Math.max(0, step.unansweredInverses - 1);
      }
      return;
    case 'inverse.committed':
      step.reversedPercent += observation.percent ?? 100;
      return;
    case 'inverse.proved':
      step.proved = new Map([...step.proved, [observation.closure, at]]);
      return;
    case 'residual.accepted':
      step.acceptance = acceptanceIn(entry);
      return;
    default:
  }
}

function noteCommitted(step: MutableStep, { observation, details }: JournalEntry): void {
  step.committedAt = observation.at;
  if (details.remoteId !== undefined) step.remoteId = details.remoteId;
}

function addBounce(step: MutableStep, { details: { reason = 'it bounced' } }: JournalEntry): void {
  step.inverses = step.inverses.map((call) => ({ ...call, is: 'not done', reason }));
  step.unansweredInverses = 0;
  step.bouncedKeys = step.inverses.map(({ key }) => key);
  step.reversedPercent = 0;
  step.isReversalShown = false;
  step.proved = NOT_PROVED;
}

/** Applies an entry that the orchestrator has written itself. A failure that it records for an unanswered call proves nothing (SAGA-52). */
function addJournaled(step: MutableStep, what: string, entry: JournalEntry): void {
  const { at } = entry.observation;
  const isInverse = entry.details.inverse ?? (isKnownDone(step) || step.inverses.length > 0);
  const listName = isInverse ? 'inverses' : 'calls';
  const calls = step[listName];
  switch (what) {
    case 'intent': {
      const { key } = entry.details;
      /** The intent belongs to a call that is already open, unless the intent has another key. */
      const isRepeated = calls.some((call) => isOpen(call) && (key === undefined || call.key === key));
      if (!isRepeated) step[listName] = withTry(calls, key ?? null, at, 0);
      return;
    }
    case 'committed':
      step.calls = withCallStatus(step.calls, 'done', entry);
      noteCommitted(step, entry);
      return;
    case 'failed':
      if (!calls.some((call) => isOpen(call) && call.times > 0))
        step[listName] = withCallStatus(calls, 'not done', entry);
      return;
    case 'compensated':
      step.inverses = withCallStatus(step.inverses, 'done', entry);
      step.isReversalShown = true;
      return;
    default:
      if (calls.length === 0) step[listName] = withTry(calls, null, at, 0);
  }
}

/** The answer to a status query is about the step, whatever keys it was called under. */
function addStatus(step: MutableStep, status: StatusQueryResult['status'], entry: JournalEntry): void {
  step.checks = [...step.checks, { at: entry.observation.at, status }];
  if (status === 'unknown') return;
  const isInverted = step.inverses.length > 0;
  if (status === 'committed') {
    /** A real effect in the trace has not closed the call, so this status does. */
    if (!isInverted && !step.calls.some(({ is }) => is === 'done'))
      step.calls = withCallStatus(step.calls, 'done', entry);
    /** An inverse that holds a stored error is over, so the status shows that it has not acted. */
    step.inverses = step.inverses.map(
      (call): KeyedCall => (call.isSpent === true ? { ...call, is: 'not done' } : call),
    );
    step.isReversalShown = false;
    noteCommitted(step, entry);
  } else if (isInverted && isKnownDone(step)) {
    step.inverses = step.inverses.map((call) => ({ ...call, is: 'done' }));
    step.isReversalShown = true;
  } else step.calls = step.calls.map((call) => ({ ...call, is: 'not done', refusals: call.times }));
}

export const isKnownDone = ({ calls, realEffectCount: effects }: StepRecord): boolean =>
  effects > 0 || calls.some(({ is }) => is === 'done');

function acceptanceIn({ observation: { at, party: by }, details: { authority, evidence } }: JournalEntry): Acceptance {
  return { at, by, ...(authority && { authority }), ...(evidence && { evidence }) };
}
