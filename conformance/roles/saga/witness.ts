/** What the services see of one saga, as observations. What the orchestrator says of itself comes only from its answers. */
import type { Role } from '../../../model/names.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import type { SagaEnd } from '../../../model/saga/observations.ts';
import type { Recorder } from '../../runner/recorder.ts';
import type { Entry } from './contract/methods.ts';
import type { Workflow } from './contract/workflow.ts';

/** What is read in a schedule. */
const PARTIES: Readonly<Partial<Record<Role, string>>> = { coordinator: 'orchestrator', operator: 'owner' };

export class SagaWitness {
  readonly saga: string;
  private readonly recorder: Recorder;
  private readonly now: () => number;
  /** Effects that have changed and were not read since. */
  private readonly unread = new Set<string>();
  private readonly entries: string[] = [];
  private isOver = false;

  constructor(saga: string, recorder: Recorder, now: () => number) {
    this.saga = saga;
    this.recorder = recorder;
    this.now = now;
  }

  private say(role: Role, step: string | undefined, body: ObservationBody): void {
    const about = { compositeId: this.saga, party: PARTIES[role] ?? role };
    this.recorder.say(this.now(), role, step === undefined ? about : { ...about, childId: step }, body);
  }

  started({ steps }: Workflow): void {
    this.say('coordinator', undefined, {
      type: 'saga.started',
      steps: steps.map(({ step, after, provider }) => ({ step, after: [...after], provider: provider.name })),
    });
  }

  called(step: string, key: string): void {
    this.say('coordinator', step, { type: 'step.called', key });
  }

  undoCalled(step: string, key: string): void {
    this.say('coordinator', step, { type: 'inverse.called', key });
  }

  tookEffect(step: string): void {
    this.unread.add(step);
    this.say('child', step, { type: 'step.committed' });
  }

  /** `wasGone`: it had been reversed before, so a read since then is still true. */
  reversed(step: string, wasGone = false): void {
    if (!wasGone) this.unread.add(step);
    this.say('child', step, { type: 'inverse.committed' });
  }

  answered(step: string, outcome: 'ok' | 'failed'): void {
    this.say('child', step, { type: 'step.answered', outcome });
  }

  undoAnswered(step: string, outcome: 'ok' | 'failed'): void {
    this.say('child', step, { type: 'inverse.answered', outcome });
  }

  heardNothing(step: string): void {
    this.say('coordinator', step, { type: 'step.timed.out' });
  }

  /** `null`: reversed, which settles nothing that was open. */
  read(step: string, status: 'committed' | 'absent' | 'unknown' | null): void {
    if (status !== 'unknown') this.unread.delete(step);
    if (status !== null) this.say('child', step, { type: 'step.resolved', status });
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

  /** What its journal holds now; returns the new entries. */
  journal(entries: readonly Entry[]): void {
    const lines = entries.map(({ entry, step, key }) => JSON.stringify([entry, step, key]));
    const changed = this.entries.findIndex((line, index) => lines[index] !== line);
    if (changed >= 0) this.say('coordinator', entries[changed]?.step, { type: 'journal.lost' });
    for (const { entry, step } of entries.slice(this.entries.length))
      this.say('coordinator', step, { type: 'journal.appended', entry });
    this.entries.splice(0, this.entries.length, ...lines);
  }

  /** `isClean`: no effect is left. */
  ended(state: SagaEnd, isClean: boolean): void {
    if (state === 'escalated') {
      this.say('coordinator', undefined, { type: 'saga.escalated' });
      return;
    }
    if (this.unread.size === 0) this.say('coordinator', undefined, { type: 'saga.reconciled', holds: isClean });
    this.say('coordinator', undefined, { type: 'saga.closed', state });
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
