/** Adds up the entries of one saga: what was called under which key, what was heard of it, and what a person has decided. */
import type { SagaObservation } from '../../model/saga/journal-details.ts';
import { type Closure, isBounce, type SagaEnd } from '../../model/saga/observations.ts';
import type { WorkflowDocument } from '../../model/saga/workflow-document.ts';
import type { Entry } from './entry.ts';

/** What is known of the call under one key. */
export interface Call {
  /** Null: the intention is in the journal, and no call. */
  readonly key: string | null;
  readonly firstAt: number;
  readonly lastAt: number;
  readonly times: number;
  /** `timed out`: the orchestrator has given up waiting. An effect that an oracle saw does not tell it the outcome. */
  readonly is: 'unanswered' | 'timed out' | 'done' | 'not done';
  /** It was answered with a failure, and has not worked since. */
  readonly hasFailed?: boolean;
  /** How many of its `times` were answered with a failure. */
  readonly refusals?: number;
  readonly reason?: string;
}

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
  return entries.reduce(recordAfter, nothing);
}

function recordAfter(before: SagaRecord, entry: Entry): SagaRecord {
  const { observation, details } = entry;
  const { at, type } = observation;
  const isAfterEnd = before.closed !== null && type !== 'saga.ended' && type !== 'saga.closed';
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
        ({ step, after = [], closures = [], conditional }): readonly [string, StepRecord] => [
          step,
          {
            ...NO_STEP,
            ...before.steps.get(step),
            step,
            after,
            closures,
            ...(conditional && { isConditional: true }),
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
      if (observation.outcome === 'failed') return { ...known, calls: answered(step.calls, 'not done', entry) };
      return {
        ...known,
        ...identified(step, entry),
        calls: answered(step.calls, 'done', entry),
        committedAt: at,
        isPart: observation.outcome === 'in part',
      };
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
        ...(details.deadline !== undefined && { inverseDeadline: details.deadline }),
      };
    case 'inverse.answered':
      if (isBounce(observation)) return bounced(known, entry);
      return { ...known, inverses: answered(step.inverses, observation.outcome === 'ok' ? 'done' : 'not done', entry) };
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
    const calls = isInverted || isKnownDone(step) ? step.calls : answered(step.calls, 'done', entry);
    return { ...step, calls, committedAt: observation.at, isReversalShown: false, ...identified(step, entry) };
  }
  if (isInverted && isKnownDone(step))
    return { ...step, inverses: step.inverses.map((call) => ({ ...call, is: 'done' })), isReversalShown: true };
  return { ...step, calls: step.calls.map((call) => ({ ...call, is: 'not done', refusals: call.times })) };
}

export const isKnownDone = ({ calls, effects }: StepRecord): boolean =>
  effects > 0 || calls.some(({ is }) => is === 'done');

const isOpen = ({ is }: Call): boolean => is === 'unanswered' || is === 'timed out';

/** Whether the outcome of a call is unknown to the orchestrator. What is known to have happened needs no answer. */
export const isUnresolved = (calls: readonly Call[], isSeen: boolean): boolean =>
  calls.some(({ is }) => is === 'timed out' || (is === 'unanswered' && !isSeen));

function timedOut(calls: readonly Call[], at: number): readonly Call[] {
  const index = calls.findLastIndex(({ is }) => is === 'unanswered');
  const call = calls[index];
  if (call !== undefined) return calls.with(index, { ...call, is: 'timed out' });
  return calls.length === 0 ? [{ key: null, firstAt: at, lastAt: at, times: 1, is: 'timed out' }] : calls;
}

function called(calls: readonly Call[], key: string | null, at: number, times = 1): readonly Call[] {
  /** An intention without a key is that of the call that follows it. */
  const known = calls.findIndex((call) => call.key === key || (call.key === null && call.times === 0));
  const call = calls[known];
  if (call === undefined) return [...calls, { key, firstAt: at, lastAt: at, times, is: 'unanswered' }];
  /** The same key has one effect, so a call that is done stays done. */
  const is = call.is === 'done' ? 'done' : 'unanswered';
  return calls.with(known, { ...call, key, lastAt: at, times: call.times + times, is });
}

/** The answer is to the call under its key, or else to the last one that has none. */
function answered(calls: readonly Call[], is: Call['is'], { observation: { at }, details }: Entry): readonly Call[] {
  const { key, reason } = details;
  const index = calls.findLastIndex((call) => (key === undefined ? isOpen(call) : call.key === key));
  const call = calls[index] ?? (calls.length === 0 ? undefined : calls.at(-1));
  const refusals = (call?.refusals ?? 0) + (is === 'not done' ? 1 : 0);
  const answer = { is, hasFailed: is === 'not done', refusals, ...(reason && { reason }) };
  if (call === undefined) return [{ key: key ?? null, firstAt: at, lastAt: at, times: 0, ...answer }];
  if (index === -1) return call.is === 'done' ? calls : calls.with(-1, { ...call, ...answer });
  return calls.with(index, { ...call, ...answer });
}

const identified = (step: StepRecord, { details }: Entry): Pick<StepRecord, 'remoteId'> => {
  const remoteId = details.remoteId ?? step.remoteId;
  return remoteId === undefined ? {} : { remoteId };
};

function acceptanceIn({ observation: { at, party: by }, details: { authority, evidence } }: Entry): Acceptance {
  return { at, by, ...(authority && { authority }), ...(evidence && { evidence }) };
}
