/** How requests take effect at the services of one saga: keys that are remembered and forgotten, and what arrives late. */
import { Calls, type Ledger, type Pending, type StepLedger } from './ledger.ts';
import type { SagaPlan, Scenario } from './scenario.ts';
import type { Stage } from './stage.ts';
import { NOTES, type SagaWitness } from './witness.ts';

export const LATE_BY = { reads: 2, ms: 0 } as const;
/** In real time what is late arrives after so long, however seldom the orchestrator asks. */
export const LATEST_MS = 2_000;

const EFFECT_IDS = {
  plain: (step: string, count: number) => `${step.slice(0, 100)}-${count}`,
  digits: (_: string, count: number) => `0090071992547409930${count}`,
  long: (_: string, count: number) => String(count).padStart(128, 'ch_'),
  odd: (_: string, count: number) => ` "A/b"\\ é€,:%2F|'${count} `,
} as const;

export class Effects {
  private readonly stage: Stage;
  private readonly ledger: Ledger;
  private readonly witness: SagaWitness;
  private readonly scenario: Scenario;
  private readonly expires: SagaPlan['expires'];
  /** Rises whenever an effect changes. */
  changes = 0;
  /** Nothing that is late arrives meanwhile. */
  isHeldBack: boolean;

  constructor(stage: Stage, ledger: Ledger, witness: SagaWitness, scenario: Scenario, plan: SagaPlan) {
    this.stage = stage;
    this.ledger = ledger;
    this.witness = witness;
    this.scenario = scenario;
    this.expires = plan.expires;
    this.isHeldBack = plan.outlasts === true;
  }

  /** The id of what a key has led to, while the service remembers it. A request that was on its way is never too late. */
  recalled({ step: { provider } }: StepLedger, verb: 'do' | 'undo', key: string, isLate = false): string | undefined {
    const { stage } = this;
    const known = stage.keys.get(`${provider.name} ${verb} ${key}`);
    if (known === undefined || (verb === 'do' && !provider.remembers_keys)) return undefined;
    const lifetime = provider.forgets_keys_after_ms ?? Number.POSITIVE_INFINITY;
    return isLate || stage.now() <= known.at + lifetime + stage.graceMs ? known.id : undefined;
  }

  /** The service will answer this inverse with what it did for another saga, and reverse nothing. */
  isInverseOfAnother(of: StepLedger, key: string): boolean {
    const known = this.stage.keys.get(`${of.step.provider.name} undo ${key}`);
    return known?.saga !== this.witness.saga && this.recalled(of, 'undo', key) !== undefined;
  }

  private remember(of: StepLedger, verb: 'do' | 'undo', key: string, id: string): void {
    this.stage.keys.set(`${of.step.provider.name} ${verb} ${key}`, {
      id,
      at: this.stage.now(),
      saga: this.witness.saga,
    });
  }

  /** The id of the effect; null if the step is refused. */
  take(of: StepLedger, key: string, isLate = false): string | null {
    const known = of.isReadOnly ? undefined : this.recalled(of, 'do', key, isLate);
    if (known !== undefined) return known;
    if (of.isClosed || of.keys.get(key) === true) return null;
    const id = EFFECT_IDS[this.scenario.effectIds ?? 'plain'](of.name, this.stage.keys.size + 1);
    if (of.isReadOnly) return id;
    this.remember(of, 'do', key, id);
    of.effects.push(id);
    of.since = this.stage.now();
    this.changed(of);
    this.witness.tookEffect(of.name);
    const hold = this.expires?.at === of.name ? this.ledger.of(this.expires.hold) : undefined;
    if (hold?.stands === true) {
      hold.hasExpired = true;
      this.witness.note(hold.name, NOTES.expires);
      this.reverse(hold);
    }
    return id;
  }

  /** False if an inverse under this key was accepted before, whether it has taken effect or not. */
  accept(of: StepLedger, key: string, isLate = false): boolean {
    if (this.recalled(of, 'undo', key, isLate) !== undefined) return false;
    this.remember(of, 'undo', key, 'accepted');
    return true;
  }

  reverse(of: StepLedger): void {
    const wasGone = of.effects.length > 0 && !of.stands;
    if (of.isReadOnly || (wasGone && of.step.class === 'tentative')) return;
    of.reversed++;
    if (!wasGone) this.changed(of);
    this.witness.reversed(of.name);
  }

  bounce(of: StepLedger): void {
    of.reversed = 0;
    of.undo = new Calls();
    for (const key of of.inverseKeys) of.spentKeys.add(key);
    this.changed(of);
    this.witness.bounced(of.name);
  }

  private changed(of: StepLedger): void {
    of.isUnread = true;
    this.changes++;
  }

  // ---- what is late -------------------------------------------------------------------------------------------------

  private readonly accepted = new WeakSet<Pending>();

  /** `how`: still on its way, running at the service, or an inverse that the service has accepted. */
  later(of: StepLedger, verb: 'do' | 'undo', key: string, how: 'on its way' | 'running' | 'accepted'): void {
    const pending = { of, verb, key, at: this.stage.now(), isRunning: how === 'running', questions: 0 };
    if (how === 'accepted') this.accepted.add(pending);
    this.ledger.pending.add(pending);
  }

  isRunning(of: StepLedger, verb: 'do' | 'undo', key: string): boolean {
    return [...this.ledger.pending].some(
      (each) => each.of === of && each.verb === verb && each.key === key && each.isRunning,
    );
  }

  /** Requests that a refusal has overtaken never arrive. */
  drop(of: StepLedger, verb: 'do' | 'undo'): void {
    for (const each of this.ledger.pending)
      if (each.of === of && each.verb === verb && !this.accepted.has(each)) this.ledger.pending.delete(each);
  }

  /** Lets arrive what is due. It goes by questions, so that it does not depend on the speed of anything. */
  catchUp(asked: StepLedger, isRead: boolean): void {
    const { stage } = this;
    const { reads, ms } = this.scenario.lateBy ?? LATE_BY;
    for (const each of this.isHeldBack ? [] : this.ledger.pending) {
      if (each.of === asked && (isRead || each.isRunning)) each.questions++;
      const age = stage.now() - each.at;
      const isOverdue = !stage.hasVirtualClock && age >= LATEST_MS * stage.timeoutFactor;
      if (isOverdue || (each.questions > reads && age >= ms)) this.arrive(each);
    }
  }

  /** What is still on its way arrives now. */
  settle(): void {
    for (const each of this.ledger.pending) this.arrive(each);
  }

  private arrive(pending: Pending): void {
    const { of, verb, key } = pending;
    this.ledger.pending.delete(pending);
    this.changes++;
    if (verb === 'do') this.take(of, key, true);
    else if (this.accepted.has(pending) || this.accept(of, key, true)) this.reverse(of);
  }
}
