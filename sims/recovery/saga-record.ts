/** Adds up the entries of one saga: what was called under which key, what was heard of it, and what a person has decided. */
import type { SagaObservation } from '../../model/saga/journal-details.ts';
import { type Closure, isBounce, outcomeOf, type SagaEnd } from '../../model/saga/observations.ts';
import type { WorkflowDocument } from '../../model/saga/workflow-document.ts';
import { answered, type Call, called, heard, isOpen, timedOut } from './calls.ts';
import type { Entry } from './entry.ts';

export interface Check {
  readonly at: number;
  readonly status: 'committed' | 'absent' | 'unknown';
}

export interface Acceptance {
  readonly at: number;
  readonly by: string;
  readonly authority?: string;
  readonly evidence?: string;
}

export interface StepRecord {
  readonly step: string;
  readonly after: readonly string[];
  /** The workflow may leave the step out. */
  readonly isConditional?: boolean;
  /** The keys of inverses that were confirmed and then taken back. */
  readonly bouncedKeys?: readonly (string | null)[];
  /** Calls of the inverse that have had no answer. */
  readonly unansweredInverses: number;
  /** For how long its provider remembers a key. */
  readonly keyLifetimeMs?: number;
  readonly amount?: string;
  readonly owner?: string;
  readonly calls: readonly Call[];
  readonly inverses: readonly Call[];
  readonly checks: readonly Check[];
  /** When the effect was last known to be there. */
  readonly committedAt: number | null;
  readonly remoteId?: string;
  readonly deadline?: number;
  readonly reversibleUntil?: number;
  readonly inverseDeadline?: number;
  /** Effects and reversals (in percent of one effect) that were seen in the world. A journal alone does not have them. */
  readonly effects: number;
  readonly reversed: number;
  /** Something better than the answer of its API shows that the inverse took effect. */
  readonly isReversalShown: boolean;
  /** Of a composite: only some sinks have posted, and the others never will. */
  readonly isPart: boolean;
  /** What others must show of its inverse, if the journal says so, and what they have shown (AMB-X02). */
  readonly closures: readonly Closure[];
  readonly proved: ReadonlyMap<Closure, number>;
  readonly acceptance?: Acceptance;
}

export interface SagaRecord {
  readonly saga: string;
  readonly isStarted: boolean;
  readonly startedAt: number;
  readonly lastAt: number;
  readonly details: Entry['details'];
  readonly document?: WorkflowDocument;
  readonly steps: ReadonlyMap<string, StepRecord>;
  readonly reconciled: { readonly at: number; readonly holds: boolean } | null;
  readonly acceptance?: Acceptance;
  readonly escalated: { readonly at: number; readonly to?: string; readonly reason?: string } | null;
  readonly closed: { readonly at: number; readonly as: SagaEnd } | null;
  /** Entries after the end that change something. */
  readonly afterEnd: number;
  readonly entriesLost: number;
  /** The recorder says that nothing was under way any more. */
  readonly isQuiet: boolean;
}

const NO_STEP: Omit<StepRecord, 'step'> = {
  after: [],
  calls: [],
  inverses: [],
  unansweredInverses: 0,
  checks: [],
  committedAt: null,
  effects: 0,
  reversed: 0,
  isReversalShown: false,
  isPart: false,
  closures: [],
  proved: new Map(),
};

/** The entries in their order. `knownAt`: when the journal first names the saga, if no entry can be read. */
export function sagaRecord(saga: string, entries: readonly Entry[], knownAt = 0): SagaRecord {
  const first = entries[0]?.observation.at ?? knownAt;
  const nothing: SagaRecord = {
    saga,
    isStarted: false,
    startedAt: first,
    lastAt: first,
    details: {},
    steps: new Map(),
    reconciled: null,
    escalated: null,
    closed: null,
    afterEnd: 0,
    entriesLost: 0,
    isQuiet: false,
  };
  return entries.reduce((before, entry) => recordAfter(before, withBounce(before, entry)), nothing);
}

/** A failure of a confirmed inverse is a bounce if every call has had its answer, as `properties/saga` reads it. */
function withBounce({ steps, closed, reconciled }: SagaRecord, entry: Entry): Entry {
  const { observation } = entry;
  if (observation.type !== 'inverse.answered' || observation.bounced !== undefined) return entry;
  const step = steps.get(observation.child ?? observation.party);
  const last = step?.inverses.at(-1);
  if (outcomeOf(observation) !== 'failed' || step?.unansweredInverses !== 0 || last?.is !== 'done') return entry;
  const isConfirmed = step.reversed > 0 || closed !== null || reconciled?.holds === true;
  return isConfirmed ? { ...entry, observation: { ...observation, bounced: true } } : entry;
}

function recordAfter(before: SagaRecord, entry: Entry): SagaRecord {
  const { observation, details } = entry;
  const { at, type } = observation;
  const isAfterEnd =
    before.closed !== null && type !== 'saga.ended' && type !== 'saga.closed' && type !== 'key.forgotten';
  /** An inverse that bounces has to be made again, also after the end. */
  const isLate = isAfterEnd && !isBounce(observation) && ![...before.steps.values()].some((step) => step.bouncedKeys);
  const record = {
    ...before,
    lastAt: Math.max(before.lastAt, at),
    afterEnd: before.afterEnd + (isLate ? 1 : 0),
    /** The invariants were evaluated on a world that has changed since. */
    reconciled: MOVES.includes(type) || isBounce(observation) ? null : before.reconciled,
  };
  switch (type) {
    case 'saga.started': {
      const listed = observation.steps.map(
        ({ step, after = [], closures = [], conditional, forgetsKeysAfterMs }): readonly [string, StepRecord] => [
          step,
          {
            ...NO_STEP,
            ...before.steps.get(step),
            step,
            after,
            closures,
            ...(conditional && { isConditional: true }),
            ...(forgetsKeysAfterMs && { keyLifetimeMs: forgetsKeysAfterMs }),
            ...entry.stepDetails[step],
          },
        ],
      );
      const { document } = entry;
      return {
        ...record,
        isStarted: true,
        startedAt: at,
        details,
        ...(document && { document }),
        steps: new Map([...before.steps, ...listed]),
      };
    }
    case 'saga.reconciled':
      return { ...record, reconciled: { at, holds: observation.holds } };
    case 'saga.escalated': {
      const { owner: to, reason } = details;
      return { ...record, escalated: { at, ...(to && { to }), ...(reason && { reason }) } };
    }
    case 'saga.closed':
      return { ...record, closed: { at, as: observation.state } };
    case 'saga.ended':
      return { ...record, isQuiet: observation.quiet };
    default: {
      const name = observation.child ?? (observation.role === 'child' ? observation.party : undefined);
      if (name === undefined) {
        if (type === 'residual.accepted') return { ...record, acceptance: acceptanceIn(entry) };
        return type === 'journal.lost' ? { ...record, entriesLost: record.entriesLost + 1 } : record;
      }
      const step = stepAfter({ ...NO_STEP, step: name, ...before.steps.get(name) }, entry);
      return {
        ...record,
        entriesLost: record.entriesLost + (type === 'journal.lost' ? 1 : 0),
        steps: new Map([...before.steps, [name, step]]),
      };
    }
  }
}

const MOVES: readonly SagaObservation['type'][] = [
  'step.called',
  'step.committed',
  'inverse.called',
  'inverse.committed',
];

function stepAfter(step: StepRecord, entry: Entry): StepRecord {
  const { observation, details } = entry;
  const { at } = observation;
  const known = {
    ...step,
    ...(details.amount && { amount: details.amount }),
    ...(details.reversibleUntil !== undefined && { reversibleUntil: details.reversibleUntil }),
  };
  switch (observation.type) {
    case 'journal.appended':
      return journaled(known, observation.entry, entry);
    case 'step.called':
      return {
        ...known,
        calls: called(step.calls, observation.key, at),
        ...(details.deadline !== undefined && { deadline: details.deadline }),
      };
    case 'step.answered':
      if (observation.outcome !== 'ok' && observation.outcome !== 'in part')
        return { ...known, calls: heard(step.calls, observation, entry) };
      return {
        ...known,
        ...identified(step, entry),
        calls: answered(step.calls, 'done', entry),
        committedAt: at,
        isPart: observation.outcome === 'in part',
      };
    case 'key.forgotten': {
      const forget = (call: Call): Call => (call.key === observation.key ? { ...call, isForgotten: true } : call);
      return { ...known, calls: step.calls.map(forget), inverses: step.inverses.map(forget) };
    }
    case 'step.timed.out':
      return { ...known, calls: timedOut(step.calls, at) };
    case 'step.resolved':
      return resolved({ ...known, checks: [...step.checks, { at, status: observation.status }] }, entry);
    case 'step.committed':
      return {
        ...known,
        effects: step.effects + 1,
        committedAt: at,
        isPart: step.isPart || observation.isPart === true,
        ...identified(step, entry),
      };
    case 'inverse.called':
      return {
        ...known,
        inverses: called(step.inverses, observation.key, at),
        unansweredInverses: step.unansweredInverses + 1,
        ...(details.deadline !== undefined && { inverseDeadline: details.deadline }),
      };
    case 'inverse.answered':
      if (isBounce(observation)) return bounced(known, entry);
      return {
        ...known,
        inverses: heard(step.inverses, observation, entry),
        unansweredInverses: Math.max(0, step.unansweredInverses - 1),
      };
    case 'inverse.committed':
      return { ...known, reversed: step.reversed + (observation.percent ?? 100) };
    case 'inverse.proved':
      return { ...known, proved: new Map([...step.proved, [observation.closure, at]]) };
    case 'residual.accepted':
      return { ...known, acceptance: acceptanceIn(entry) };
    default:
      return known;
  }
}

const bounced = (step: StepRecord, { details: { reason = 'it bounced' } }: Entry): StepRecord => ({
  ...step,
  inverses: step.inverses.map((call) => ({ ...call, is: 'not done', reason })),
  unansweredInverses: 0,
  bouncedKeys: step.inverses.map(({ key }) => key),
  reversed: 0,
  isReversalShown: false,
  proved: new Map(),
});

/** What the orchestrator has written down. A failure that it books after silence proves nothing (SAGA-52). */
function journaled(step: StepRecord, what: string, entry: Entry): StepRecord {
  const { at } = entry.observation;
  const isInverse = entry.details.inverse ?? (isKnownDone(step) || step.inverses.length > 0);
  const of = isInverse ? 'inverses' : 'calls';
  const calls = step[of];
  switch (what) {
    case 'intent': {
      const { key } = entry.details;
      /** It is that of a call that is open anyway, unless it has a key of its own. */
      const isRepeated = calls.some((call) => isOpen(call) && (key === undefined || call.key === key));
      return isRepeated ? step : { ...step, [of]: called(calls, key ?? null, at, 0) };
    }
    case 'committed':
      return { ...step, calls: answered(step.calls, 'done', entry), committedAt: at, ...identified(step, entry) };
    case 'failed':
      return calls.some((call) => isOpen(call) && call.times > 0)
        ? step
        : { ...step, [of]: answered(calls, 'not done', entry) };
    case 'compensated':
      return { ...step, inverses: answered(step.inverses, 'done', entry), isReversalShown: true };
    default:
      return calls.length === 0 ? { ...step, [of]: called(calls, null, at, 0) } : step;
  }
}

/** The answer to a status query is about the step, whatever keys it was called under. */
function resolved(step: StepRecord, entry: Entry): StepRecord {
  const { observation } = entry;
  if (observation.type !== 'step.resolved' || observation.status === 'unknown') return step;
  const isInverted = step.inverses.length > 0;
  if (observation.status === 'committed') {
    /** An effect that only an oracle saw has not answered the call. */
    const calls =
      isInverted || step.calls.some(({ is }) => is === 'done') ? step.calls : answered(step.calls, 'done', entry);
    /** An inverse that holds a stored error is over, so the status shows that it has not acted. */
    const inverses = step.inverses.map((call): Call => (call.isSpent === true ? { ...call, is: 'not done' } : call));
    return {
      ...step,
      calls,
      inverses,
      committedAt: observation.at,
      isReversalShown: false,
      ...identified(step, entry),
    };
  }
  if (isInverted && isKnownDone(step))
    return { ...step, inverses: step.inverses.map((call) => ({ ...call, is: 'done' })), isReversalShown: true };
  return { ...step, calls: step.calls.map((call) => ({ ...call, is: 'not done', refusals: call.times })) };
}

export const isKnownDone = ({ calls, effects }: StepRecord): boolean =>
  effects > 0 || calls.some(({ is }) => is === 'done');

const identified = (step: StepRecord, { details }: Entry): Pick<StepRecord, 'remoteId'> => {
  const remoteId = details.remoteId ?? step.remoteId;
  return remoteId === undefined ? {} : { remoteId };
};

function acceptanceIn({ observation: { at, party: by }, details: { authority, evidence } }: Entry): Acceptance {
  return { at, by, ...(authority && { authority }), ...(evidence && { evidence }) };
}
