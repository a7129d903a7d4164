/**
 * Queries on the trace of one saga, from which the files beside this one diagnose a failure. `childOf` gives the step that a line is about.
 * `step.committed` and `inverse.committed` are real effects, `….answered` is a response to a POST, and `step.resolved` one to a GET. A *note* is a line
 * of type `fault` with a text of `TRACE_NOTES`, such as `unreadable` for a GET that has failed and `silent` for an inverse without a response.
 * `residual.accepted` is the owner's acceptance of an effect.
 */
import { childOf, type Observation } from '../../../../model/observation.ts';
import type { ServiceEffects } from '../effects.ts';
import type { Ledger } from '../ledger.ts';
import { TRACE_NOTES } from '../witness.ts';

/** The parts of a `Saga` that a diagnosis reads. */
export interface DiagnosedSaga {
  readonly label: string;
  readonly ledger: Ledger;
  readonly history: SagaTraceHistory;
  readonly deadline: number;
  readonly clauseIfEndChanges: string;
  readonly effects: ServiceEffects;
}

export type Line = Observation | undefined;

export const isNote = (line: Line, note: keyof typeof TRACE_NOTES): boolean =>
  line?.type === 'fault' && line.fault === TRACE_NOTES[note];

export const outcomeIn = (line: Line): string | undefined =>
  line?.type === 'step.answered' || line?.type === 'inverse.answered' ? line.outcome : undefined;

/** Says whether the line shows a POST without a response, or with one that leaves its outcome unknown. */
export const leavesOutcomeUnknown = (line: Line): boolean =>
  line?.type === 'step.timed.out' || isNote(line, 'silent') || ['error', 'busy'].includes(outcomeIn(line) ?? '');

const isRead = (line: Line): boolean =>
  line?.type === 'step.resolved' || isNote(line, 'unreadable') || isNote(line, 'reversed');

/** Returns the trace indexes of the lines that exist. */
export const traceIndexesOf = (...lines: readonly Line[]): readonly number[] =>
  lines.flatMap((line) => line?.seq ?? []);

/** Returns how reports name a step, or its inverse. */
export const callLabel = (step: string, isInverse: boolean): string => (isInverse ? `the inverse of ${step}` : step);

export class SagaTraceHistory {
  readonly lines: readonly Observation[];

  constructor(lines: readonly Observation[]) {
    this.lines = lines;
  }

  linesOfStep(step: string, type?: Observation['type']): readonly Observation[] {
    return this.lines.filter((line) => childOf(line) === step && (type === undefined || line.type === type));
  }

  last(type: Observation['type'], step?: string): Line {
    return (step === undefined ? this.lines : this.linesOfStep(step)).findLast((line) => line.type === type);
  }

  lastNote(note: keyof typeof TRACE_NOTES): Line {
    return this.lines.findLast((line) => isNote(line, note));
  }

  get lastDecision(): Line {
    return this.lines.findLast((line) => line.type === 'residual.accepted' || isNote(line, 'retry'));
  }

  /** True if the saga was started again after its end, and no decision or bounce has reopened it. */
  get isStartedAfterItsEnd(): boolean {
    const end = this.lines.findLast(({ type }) => type === 'saga.closed' || type === 'saga.escalated');
    const since = this.lines.filter(({ seq }) => end !== undefined && seq > end.seq);
    const isReopened = (line: Observation) =>
      line === this.lastDecision || (line.type === 'inverse.answered' && line.bounced === true);
    return since.some((line) => isNote(line, 'started')) && !since.some(isReopened);
  }

  /** Returns the last call or response about the step, or without a step about any. */
  lastCallOrResponse(step?: string): Line {
    return (step === undefined ? this.lines : this.linesOfStep(step)).findLast(
      (line) =>
        isRead(line) || leavesOutcomeUnknown(line) || outcomeIn(line) !== undefined || line.type.endsWith('.called'),
    );
  }

  readsAfter(step: string, from: Line): readonly Observation[] {
    return this.linesOfStep(step).filter((line) => isRead(line) && line.seq > (from?.seq ?? -1));
  }

  /** Returns the crashes after a line, or none if that line does not exist. */
  crashesAfter(from: Line): readonly Observation[] {
    return this.lines.filter(({ type, seq }) => type === 'crashed' && from !== undefined && seq > from.seq);
  }

  /** Says whether the step's effect is applied and not reversed. */
  isEffectApplied(step: string): boolean {
    const last = this.linesOfStep(step).findLast(
      (line) => line.type.endsWith('.committed') || (line.type === 'inverse.answered' && line.bounced === true),
    );
    return last !== undefined && last.type !== 'inverse.committed';
  }

  /** Returns the line of a POST of the step whose outcome the orchestrator cannot know, if there is one. */
  unresolvedPostOf(step: string): Line {
    let [doubt, open]: Line[] = [];
    for (const line of this.linesOfStep(step)) {
      if (line.type === 'step.called') open = line;
      if (line.type === 'step.timed.out' || line.type === 'step.answered') {
        if (leavesOutcomeUnknown(line)) doubt = line;
        else if (outcomeIn(line) !== 'throttled') doubt = undefined;
        open = undefined;
      }
      if (line.type === 'step.resolved' && line.status !== 'unknown') [doubt, open] = [undefined, undefined];
    }
    return doubt ?? open;
  }
}
