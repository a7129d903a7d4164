/** What the services see of one saga, as observations. What the orchestrator says of itself comes only from its answers. */

import type { Recorder } from '../../../conformance/harness/runner/recorder.ts';
import type { Role } from '../../../model/names.ts';
import type { Observation, ObservationBody } from '../../../model/observation.ts';
import type { OpenOutcome, SagaEnd } from '../../../model/saga/observations.ts';
import type { Entry } from './contract/methods.ts';
import type { Ledger, StepLedger } from './ledger.ts';

type Outcome = 'ok' | 'failed' | OpenOutcome;

/** What is read in a schedule. */
const PARTIES: Readonly<Partial<Record<Role, string>>> = { coordinator: 'orchestrator', operator: 'owner' };

/** What no property knows, and a schedule must show. */
export const NOTES = {
  expires: 'expires',
  unreadable: 'is asked for its state, and does not say it',
  reversed: 'is read: reversed',
  silent: 'does not answer its inverse',
  retry: 'has the inverse tried again',
  started: 'is told again to start the saga',
} as const;

export class SagaWitness {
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

  private say(role: Role, step: string | undefined, body: ObservationBody): void {
    const about = { compositeId: this.saga, party: PARTIES[role] ?? role };
    this.recorder.record(this.now(), role, step === undefined ? about : { ...about, childId: step }, body);
    this.lines.push(...this.recorder.trace.slice(-1));
  }

  /** `graceMs`: so much longer than its document says a service remembers keys. */
  started({ steps, workflow }: Ledger, graceMs: number): void {
    const effective = steps.filter(({ isSkipped, isReadOnly }) => !isSkipped && !isReadOnly);
    const hasEffect = (name: string) => effective.some((each) => each.name === name);
    const invariants = (workflow.invariants ?? []).map(({ never }) => ({
      stands: never.stands,
      without: never.without ?? [],
    }));
    this.say('coordinator', undefined, {
      type: 'saga.started',
      steps: effective.map(({ name, builtOn, step: { provider } }) => ({
        step: name,
        after: builtOn.filter(hasEffect),
        provider: provider.name,
        ...(provider.forgets_keys_after_ms && { forgetsKeysAfterMs: provider.forgets_keys_after_ms + graceMs }),
      })),
      ...(invariants.length > 0 && { invariants: invariants.filter(({ without }) => without.every(hasEffect)) }),
    });
  }

  /** The properties know no step that only reads, so its calls are told in words. */
  private about(role: Role, of: StepLedger, body: ObservationBody, inWords: string): void {
    if (of.isReadOnly) this.note(of.name, inWords);
    else this.say(role, of.name, body);
  }

  called(of: StepLedger, key: string): void {
    this.about('coordinator', of, { type: 'step.called', key }, 'is called');
  }

  undoCalled(of: StepLedger, key: string): void {
    this.about('coordinator', of, { type: 'inverse.called', key }, 'is called for its inverse');
  }

  tookEffect(step: string): void {
    this.say('child', step, { type: 'step.committed' });
  }

  reversed(step: string): void {
    this.say('child', step, { type: 'inverse.committed' });
  }

  bounced(step: string): void {
    this.say('child', step, { type: 'inverse.answered', outcome: 'failed', bounced: true });
  }

  answered(of: StepLedger, type: 'step.answered' | 'inverse.answered', outcome: Outcome, httpStatus: number): void {
    const body =
      type === 'step.answered' ? { type, outcome, httpStatus } : { type, outcome, httpStatus, bounced: false };
    this.about('child', of, body, `answers ${httpStatus}`);
  }

  heardNothing(of: StepLedger): void {
    this.about('coordinator', of, { type: 'step.timed.out' }, 'does not answer');
  }

  read({ name }: StepLedger, status: 'committed' | 'absent' | 'unknown'): void {
    this.say('child', name, { type: 'step.resolved', status });
  }

  /** In words, for the schedule. */
  note(step: string, fault: string): void {
    this.say('child', step, { type: 'fault', fault });
  }

  crashed(): void {
    this.say('coordinator', undefined, { type: 'crashed' });
  }

  restarted(): void {
    this.say('coordinator', undefined, { type: 'restarted' });
  }

  /** What its journal holds now. */
  journal(entries: readonly Entry[]): void {
    const lines = entries.map(({ entry, step, key }) => JSON.stringify([entry, step, key]));
    const changed = this.entries.findIndex((line, index) => lines[index] !== line);
    if (changed >= 0) this.say('coordinator', entries[changed]?.step, { type: 'journal.lost' });
    for (const { entry, step } of entries.slice(this.entries.length))
      this.say('coordinator', step, { type: 'journal.appended', entry });
    this.entries.splice(0, this.entries.length, ...lines);
  }

  ended(state: SagaEnd, { steps, standing }: Ledger): void {
    if (state === 'escalated') {
      this.say('coordinator', undefined, { type: 'saga.escalated' });
      return;
    }
    if (!steps.some(({ isUnread }) => isUnread))
      this.say('coordinator', undefined, { type: 'saga.reconciled', holds: standing.length === 0 });
    this.say('coordinator', undefined, { type: 'saga.closed', state });
  }

  retried(step: string): void {
    this.say('operator', step, { type: 'fault', fault: NOTES.retry });
  }

  startedAgain(): void {
    this.say('coordinator', undefined, { type: 'fault', fault: NOTES.started });
  }

  accepted(step: string): void {
    this.say('operator', step, { type: 'residual.accepted' });
  }

  /** `quiet`: the orchestrator has stopped, or has answered. */
  over(quiet: boolean): void {
    if (this.isOver) return;
    this.isOver = true;
    this.say('engine', undefined, { type: 'saga.ended', quiet });
  }
}
