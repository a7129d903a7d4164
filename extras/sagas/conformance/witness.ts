/**
 * Records what happens in one saga as observations, which the monitors check and reports show. It records what the services see, and of the
 * orchestrator only what its responses say. In the trace the orchestrator has the role `coordinator`, a service `child`, and the owner `operator`.
 */

import type { Recorder } from '../../../conformance/harness/runner/recorder.ts';
import type { Role } from '../../../model/names.ts';
import type { Observation, ObservationBody } from '../../../model/observation.ts';
import type { IndefiniteOutcome, SagaEnd } from '../../../model/saga/observations.ts';
import type { SagaJournalEntry } from './contract/methods.ts';
import type { Ledger, StepLedger } from './ledger.ts';

type Outcome = 'ok' | 'failed' | IndefiniteOutcome;

/** The names of the parties in a report. */
const PARTIES: Readonly<Partial<Record<Role, string>>> = { coordinator: 'orchestrator', operator: 'owner' };

/** The texts of events that no monitor reads, but that a report must show. They are recorded with the type `fault`, and `reasons/` looks for them. */
export const TRACE_NOTES = {
  expires: 'expires',
  unreadable: 'is asked for its state, and does not say it',
  reversed: 'is read: reversed',
  silent: 'does not answer its inverse',
  retry: 'has the inverse tried again',
  started: 'is told again to start the saga',
} as const;

export class SagaTraceWriter {
  /** The trace of this saga alone. */
  readonly lines: Observation[] = [];
  readonly saga: string;
  private readonly recorder: Recorder;
  private readonly now: () => number;
  private readonly entries: string[] = [];
  private isOver = false;

  constructor(saga: string, recorder: Recorder, now: () => number) {
    this.saga = saga;
    this.recorder = recorder;
    this.now = now;
  }

  private record(role: Role, step: string | undefined, body: ObservationBody): void {
    const about = { compositeId: this.saga, party: PARTIES[role] ?? role };
    this.recorder.record(this.now(), role, step === undefined ? about : { ...about, childId: step }, body);
    this.lines.push(...this.recorder.trace.slice(-1));
  }

  /** A service remembers keys `graceMs` longer than its document says. */
  started({ steps, workflow }: Ledger, graceMs: number): void {
    const effective = steps.filter(({ isSkipped, isReadOnly }) => !isSkipped && !isReadOnly);
    const hasEffect = (name: string) => effective.some((each) => each.name === name);
    const invariants = (workflow.invariants ?? []).map(({ never }) => ({
      stands: never.stands,
      without: never.without ?? [],
    }));
    this.record('coordinator', undefined, {
      type: 'saga.started',
      steps: effective.map(({ name, dependencies: builtOn, step: { provider } }) => ({
        step: name,
        after: builtOn.filter(hasEffect),
        provider: provider.name,
        ...(provider.forgets_keys_after_ms && { forgetsKeysAfterMs: provider.forgets_keys_after_ms + graceMs }),
      })),
      ...(invariants.length > 0 && { invariants: invariants.filter(({ without }) => without.every(hasEffect)) }),
    });
  }

  /** The monitors know no read-only steps, so the calls of such a step are recorded as notes. */
  private recordOrNote(role: Role, stepLedger: StepLedger, body: ObservationBody, inWords: string): void {
    if (stepLedger.isReadOnly) this.note(stepLedger.name, inWords);
    else this.record(role, stepLedger.name, body);
  }

  called(stepLedger: StepLedger, key: string): void {
    this.recordOrNote('coordinator', stepLedger, { type: 'step.called', key }, 'is called');
  }

  undoCalled(stepLedger: StepLedger, key: string): void {
    this.recordOrNote('coordinator', stepLedger, { type: 'inverse.called', key }, 'is called for its inverse');
  }

  tookEffect(step: string): void {
    this.record('child', step, { type: 'step.committed' });
  }

  reversed(step: string): void {
    this.record('child', step, { type: 'inverse.committed' });
  }

  bounced(step: string): void {
    this.record('child', step, { type: 'inverse.answered', outcome: 'failed', bounced: true });
  }

  answered(
    stepLedger: StepLedger,
    type: 'step.answered' | 'inverse.answered',
    outcome: Outcome,
    httpStatus: number,
  ): void {
    const body =
      type === 'step.answered' ? { type, outcome, httpStatus } : { type, outcome, httpStatus, bounced: false };
    this.recordOrNote('child', stepLedger, body, `answers ${httpStatus}`);
  }

  timedOut(stepLedger: StepLedger): void {
    this.recordOrNote('coordinator', stepLedger, { type: 'step.timed.out' }, 'does not answer');
  }

  read({ name }: StepLedger, status: 'committed' | 'absent' | 'unknown'): void {
    this.record('child', name, { type: 'step.resolved', status });
  }

  /** Records a text that only reports show. */
  note(step: string, fault: string): void {
    this.record('child', step, { type: 'fault', fault });
  }

  crashed(): void {
    this.record('coordinator', undefined, { type: 'crashed' });
  }

  restarted(): void {
    this.record('coordinator', undefined, { type: 'restarted' });
  }

  /** Records what is new in the orchestrator's journal, and whether an earlier entry has changed or gone. */
  journal(entries: readonly SagaJournalEntry[]): void {
    const lines = entries.map(({ entry, step, key }) => JSON.stringify([entry, step, key]));
    const changed = this.entries.findIndex((line, index) => lines[index] !== line);
    if (changed >= 0) this.record('coordinator', entries[changed]?.step, { type: 'journal.lost' });
    for (const { entry, step } of entries.slice(this.entries.length))
      this.record('coordinator', step, { type: 'journal.appended', entry });
    this.entries.splice(0, this.entries.length, ...lines);
  }

  ended(state: SagaEnd, { steps, appliedSteps: standing }: Ledger): void {
    if (state === 'escalated') {
      this.record('coordinator', undefined, { type: 'saga.escalated' });
      return;
    }
    if (!steps.some(({ hasUnreadChange: isUnread }) => isUnread))
      this.record('coordinator', undefined, { type: 'saga.reconciled', holds: standing.length === 0 });
    this.record('coordinator', undefined, { type: 'saga.closed', state });
  }

  retried(step: string): void {
    this.record('operator', step, { type: 'fault', fault: TRACE_NOTES.retry });
  }

  startedAgain(): void {
    this.record('coordinator', undefined, { type: 'fault', fault: TRACE_NOTES.started });
  }

  accepted(step: string): void {
    this.record('operator', step, { type: 'residual.accepted' });
  }

  /** Ends the saga's trace. `quiet` means that the orchestrator has stopped or has reported an end, so that liveness can be decided. */
  endTrace(quiet: boolean): void {
    if (this.isOver) return;
    this.isOver = true;
    this.record('engine', undefined, { type: 'saga.ended', quiet });
  }
}
