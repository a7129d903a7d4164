/**
 * Models how requests take effect at the simulated services of one saga. It applies and reverses effects, remembers and forgets idempotency keys, and
 * keeps late requests until they are due. `services.ts` decides the responses, and calls this class for the effects. A parameter `of` is the ledger
 * of a step.
 */
import { type Ledger, type Pending, StepCallRecord, type StepLedger } from './ledger.ts';
import type { SagaRunContext } from './run-context.ts';
import type { SagaCaseScenario, SagaPlan } from './scenario.ts';
import { NOTES, type SagaWitness } from './witness.ts';

/** By default, a late request takes effect at the third GET of its step. */
export const LATE_BY = { reads: 2, ms: 0 } as const;
/** In real time, a late request takes effect at the first call after this long, however seldom the orchestrator has asked. */
export const LATEST_MS = 2_000;

/** The styles of effect ids. The unusual ones find orchestrators that read an id as a number, cut it, or fail to escape it. */
const EFFECT_IDS = {
  plain: (step: string, count: number) => `${step.slice(0, 100)}-${count}`,
  digits: (_: string, count: number) => `0090071992547409930${count}`,
  long: (_: string, count: number) => String(count).padStart(128, 'ch_'),
  odd: (_: string, count: number) => ` "A/b"\\ é€,:%2F|'${count} `,
} as const;

export class ServiceEffects {
  private readonly context: SagaRunContext;
  private readonly ledger: Ledger;
  private readonly witness: SagaWitness;
  private readonly scenario: SagaCaseScenario;
  private readonly expires: SagaPlan['expires'];
  /** Counts the changes of effects, so that the harness can see progress. */
  changes = 0;
  /** While this is set, no late request comes due. */
  isHeldBack: boolean;

  constructor(
    context: SagaRunContext,
    ledger: Ledger,
    witness: SagaWitness,
    scenario: SagaCaseScenario,
    plan: SagaPlan,
  ) {
    this.context = context;
    this.ledger = ledger;
    this.witness = witness;
    this.scenario = scenario;
    this.expires = plan.expires;
    this.isHeldBack = plan.outlasts === true;
  }

  /** Returns the id that a key has led to, while the service remembers it. A request that was on its way (`isLate`) finds the key at any age. */
  recalled({ step: { provider } }: StepLedger, verb: 'do' | 'undo', key: string, isLate = false): string | undefined {
    const { context } = this;
    const known = context.keys.get(`${provider.name} ${verb} ${key}`);
    if (known === undefined || (verb === 'do' && !provider.remembers_keys)) return undefined;
    const lifetime = provider.forgets_keys_after_ms ?? Number.POSITIVE_INFINITY;
    return isLate || context.now() <= known.at + lifetime + context.graceMs ? known.id : undefined;
  }

  /** Says whether another saga has used this inverse's key. The service then repeats that response, and reverses nothing. */
  isInverseOfAnother(of: StepLedger, key: string): boolean {
    const known = this.context.keys.get(`${of.step.provider.name} undo ${key}`);
    return known?.saga !== this.witness.saga && this.recalled(of, 'undo', key) !== undefined;
  }

  private remember(of: StepLedger, verb: 'do' | 'undo', key: string, id: string): void {
    this.context.keys.set(`${of.step.provider.name} ${verb} ${key}`, {
      id,
      at: this.context.now(),
      saga: this.witness.saga,
    });
  }

  /** Carries out the POST of a step. Returns the id of its effect, new or remembered, or null if the step is refused. */
  take(of: StepLedger, key: string, isLate = false): string | null {
    const known = of.isReadOnly ? undefined : this.recalled(of, 'do', key, isLate);
    if (known !== undefined) return known;
    if (of.isClosed || of.keys.get(key) === true) return null;
    const id = EFFECT_IDS[this.scenario.effectIds ?? 'plain'](of.name, this.context.keys.size + 1);
    if (of.isReadOnly) return id;
    this.remember(of, 'do', key, id);
    of.effects.push(id);
    of.since = this.context.now();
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

  /** Remembers the key of an inverse. Returns false if an inverse under this key was accepted before, whether or not it has taken effect. */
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

  /** Takes a confirmed inverse back, so that the effect is applied again. */
  bounce(of: StepLedger): void {
    of.reversed = 0;
    of.undo = new StepCallRecord();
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

  /** Keeps a request for later. It is still on its way, or running at the service, or an inverse that the service has accepted. */
  later(of: StepLedger, verb: 'do' | 'undo', key: string, how: 'on its way' | 'running' | 'accepted'): void {
    const pending = { of, verb, key, at: this.context.now(), isRunning: how === 'running', questions: 0 };
    if (how === 'accepted') this.accepted.add(pending);
    this.ledger.pending.add(pending);
  }

  isRunning(of: StepLedger, verb: 'do' | 'undo', key: string): boolean {
    return [...this.ledger.pending].some(
      (each) => each.of === of && each.verb === verb && each.key === key && each.isRunning,
    );
  }

  /** Drops the requests that a refusal has overtaken, except for accepted inverses. */
  drop(of: StepLedger, verb: 'do' | 'undo'): void {
    for (const each of this.ledger.pending)
      if (each.of === of && each.verb === verb && !this.accepted.has(each)) this.ledger.pending.delete(each);
  }

  /** Lets the late requests take effect that are due at this call. That goes by the number of GETs, so that it does not depend on anyone's speed. */
  catchUp(asked: StepLedger, isRead: boolean): void {
    const { context } = this;
    const { reads, ms } = this.scenario.lateBy ?? LATE_BY;
    for (const each of this.isHeldBack ? [] : this.ledger.pending) {
      if (each.of === asked && (isRead || each.isRunning)) each.questions++;
      const age = context.now() - each.at;
      const isOverdue = !context.hasVirtualClock && age >= LATEST_MS * context.timeoutFactor;
      if (isOverdue || (each.questions > reads && age >= ms)) this.arrive(each);
    }
  }

  /** Lets all late requests take effect now. */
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
