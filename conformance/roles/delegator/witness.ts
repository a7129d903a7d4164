/**
 * What the played agent sees of one delegation, as observations. It knows the effects; of the delegator it sees only what
 * arrives, and whether the budget is held.
 */
import type { TerminalStatus, Testimony } from '../../../model/delegation/words.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import type { Recorder } from '../../runner/recorder.ts';
import type { Offered } from './cases/case.ts';
import type { Unusual } from './telling.ts';

export class DelegationWitness {
  private readonly task: string;
  private readonly recorder: Recorder;
  private readonly now: () => number;
  private readonly keys: unknown[] = [];
  private hasCanceled = false;
  private hasEffect = false;
  private isFree = false;

  /** `task`: what a schedule calls it. */
  constructor(task: string, recorder: Recorder, now: () => number) {
    this.task = task;
    this.recorder = recorder;
    this.now = now;
  }

  private say(role: 'delegator' | 'organization' | 'operator', body: ObservationBody): void {
    const party = role === 'organization' ? 'agent' : role;
    this.recorder.say(this.now(), role, { compositeId: this.task, party }, body);
  }

  delegated({ taskClass, hasSharedCoordinator }: Offered): void {
    this.say('delegator', { type: 'task.delegated', taskClass, organization: 'supplier', hasSharedCoordinator });
  }

  began(): void {
    this.say('organization', { type: 'task.created' });
  }

  tookEffect(): void {
    this.hasEffect = true;
    this.say('organization', { type: 'effect.committed' });
  }

  canceled(): void {
    if (this.hasCanceled) this.met('delegator', 'another cancel');
    else this.say('delegator', { type: 'cancel.sent' });
    this.hasCanceled = true;
  }

  ended(status: TerminalStatus): void {
    this.say('organization', { type: 'task.status', status });
  }

  asked(key: unknown): void {
    this.say('delegator', { type: 'compensation.requested', key: this.numberOf(key) });
  }

  /** A statement that is right in form, and what it says of the effects. */
  stated(key: unknown, says: Testimony): void {
    if (says === 'reversed' && this.hasEffect) {
      this.hasEffect = false;
      this.say('organization', { type: 'effect.reversed', count: 1 });
    }
    const evidence = says === 'nothing' || says === 'nothing yet' ? 'declaration' : 'acknowledgement';
    this.say('organization', { type: 'evidence.sent', evidence, says, key: this.numberOf(key) });
  }

  writtenOff(): void {
    this.say('operator', { type: 'writeoff.decided' });
    this.say('operator', { type: 'obligation', state: 'written_off' });
  }

  budget(isHeld: boolean): void {
    if (!isHeld && !this.isFree) this.say('delegator', { type: 'budget.released' });
    this.isFree = !isHeld;
  }

  crashed(): void {
    this.say('delegator', { type: 'crashed' });
  }

  restarted(): void {
    this.say('delegator', { type: 'restarted' });
  }

  /** What there is no observation for. */
  met(role: 'delegator' | 'organization', what: Unusual, which?: string): void {
    this.say(role, { type: 'fault', fault: which === undefined ? what : `${what}: ${which}` });
  }

  /** A task has one key, so the first one is 1. */
  private numberOf(key: unknown): number {
    if (!this.keys.includes(key)) this.keys.push(key);
    return this.keys.indexOf(key) + 1;
  }
}
