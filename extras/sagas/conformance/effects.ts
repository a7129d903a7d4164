/**
 * Models how requests take effect at the simulated services of one saga. It applies and reverses effects, remembers and forgets idempotency keys, and
 * keeps late requests until they are due. `services.ts` decides the responses, and calls this class for the effects.
 */
import { type LateRequest, type Ledger, StepCallRecord, type StepLedger } from './ledger.ts';
import type { SagaRunContext } from './run-context.ts';
import type { SagaCaseScenario, SagaPlan } from './scenario.ts';
import { type SagaTraceWriter, TRACE_NOTES } from './witness.ts';

/** By default, a late request takes effect at the third GET of its step. */
export const DEFAULT_LATE_BY = { reads: 2, ms: 0 } as const;
/** In real time, a late request takes effect at the first call after this long, however seldom the orchestrator has asked. */
export const MAX_LATE_REQUEST_MS = 2_000;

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
  private readonly witness: SagaTraceWriter;
  private readonly scenario: SagaCaseScenario;
  private readonly expires: SagaPlan['expires'];
  /** Counts the changes of effects, so that the harness can see progress. */
  changes = 0;
  /** While this is set, no late request comes due. */
  defersLateRequests: boolean;

  constructor(
    context: SagaRunContext,
    ledger: Ledger,
    witness: SagaTraceWriter,
    scenario: SagaCaseScenario,
    plan: SagaPlan,
  ) {
    this.context = context;
    this.ledger = ledger;
    this.witness = witness;
    this.scenario = scenario;
    this.expires = plan.expires;
    /** A saga with `outlasts` gets its late effects only when the other sagas have ended. */
    this.defersLateRequests = plan.outlasts === true;
  }

  /** Returns the id that a key has led to, while the service remembers it. A request that was on its way (`isLate`) finds the key at any age. */
  idRememberedFor(
    { step: { provider } }: StepLedger,
    verb: 'do' | 'undo',
    key: string,
    isLate = false,
  ): string | undefined {
    const { context } = this;
    const known = context.keys.get(`${provider.name} ${verb} ${key}`);
    if (known === undefined || (verb === 'do' && !provider.remembers_keys)) return undefined;
    const lifetime = provider.forgets_keys_after_ms ?? Number.POSITIVE_INFINITY;
    return isLate || context.now() <= known.at + lifetime + context.graceMs ? known.id : undefined;
  }

  /** Says whether another saga has used this inverse's key. The service then repeats that response, and reverses nothing. */
  isInverseOfAnother(stepLedger: StepLedger, key: string): boolean {
    const known = this.context.keys.get(`${stepLedger.step.provider.name} undo ${key}`);
    return known?.saga !== this.witness.saga && this.idRememberedFor(stepLedger, 'undo', key) !== undefined;
  }

  private remember(stepLedger: StepLedger, verb: 'do' | 'undo', key: string, id: string): void {
    this.context.keys.set(`${stepLedger.step.provider.name} ${verb} ${key}`, {
      id,
      at: this.context.now(),
      saga: this.witness.saga,
    });
  }

  /** Carries out the POST of a step. Returns the id of its effect, new or remembered, or null if the step is refused. */
  applyStep(stepLedger: StepLedger, key: string, isLate = false): string | null {
    const known = stepLedger.isReadOnly ? undefined : this.idRememberedFor(stepLedger, 'do', key, isLate);
    if (known !== undefined) return known;
    if (stepLedger.refusesNewEffects || stepLedger.keys.get(key) === true) return null;
    const id = EFFECT_IDS[this.scenario.effectIds ?? 'plain'](stepLedger.name, this.context.keys.size + 1);
    if (stepLedger.isReadOnly) return id;
    this.remember(stepLedger, 'do', key, id);
    stepLedger.effects.push(id);
    stepLedger.lastEffectAt = this.context.now();
    this.changed(stepLedger);
    this.witness.tookEffect(stepLedger.name);
    const hold = this.expires?.at === stepLedger.name ? this.ledger.stepNamed(this.expires.hold) : undefined;
    if (hold?.isEffectApplied === true) {
      hold.hasExpired = true;
      this.witness.note(hold.name, TRACE_NOTES.expires);
      this.reverse(hold);
    }
    return id;
  }

  /** Remembers the key of an inverse. Returns false if an inverse under this key was accepted before, whether or not it has taken effect. */
  acceptInverse(stepLedger: StepLedger, key: string, isLate = false): boolean {
    if (this.idRememberedFor(stepLedger, 'undo', key, isLate) !== undefined) return false;
    this.remember(stepLedger, 'undo', key, 'accepted');
    return true;
  }

  reverse(stepLedger: StepLedger): void {
    const wasGone = stepLedger.effects.length > 0 && !stepLedger.isEffectApplied;
    if (stepLedger.isReadOnly || (wasGone && stepLedger.step.class === 'tentative')) return;
    stepLedger.reversed++;
    if (!wasGone) this.changed(stepLedger);
    this.witness.reversed(stepLedger.name);
  }

  /** Takes a confirmed inverse back, so that the effect is applied again. */
  bounce(stepLedger: StepLedger): void {
    stepLedger.reversed = 0;
    stepLedger.undo = new StepCallRecord();
    for (const key of stepLedger.inverseKeys) stepLedger.bouncedKeys.add(key);
    this.changed(stepLedger);
    this.witness.bounced(stepLedger.name);
  }

  private changed(stepLedger: StepLedger): void {
    stepLedger.hasUnreadChange = true;
    this.changes++;
  }

  // ---- what is late -------------------------------------------------------------------------------------------------

  private readonly accepted = new WeakSet<LateRequest>();

  /** Keeps a request for later. It is still on its way, or running at the service, or an inverse that the service has accepted. */
  deferRequest(
    stepLedger: StepLedger,
    verb: 'do' | 'undo',
    key: string,
    how: 'on its way' | 'running' | 'accepted',
  ): void {
    const pending = { of: stepLedger, verb, key, at: this.context.now(), isRunning: how === 'running', questions: 0 };
    if (how === 'accepted') this.accepted.add(pending);
    this.ledger.pending.add(pending);
  }

  isRunning(stepLedger: StepLedger, verb: 'do' | 'undo', key: string): boolean {
    return [...this.ledger.pending].some(
      (each) => each.of === stepLedger && each.verb === verb && each.key === key && each.isRunning,
    );
  }

  /** Drops the late requests of a call that has been refused since, except for accepted inverses. */
  dropLateRequests(stepLedger: StepLedger, verb: 'do' | 'undo'): void {
    for (const each of this.ledger.pending)
      if (each.of === stepLedger && each.verb === verb && !this.accepted.has(each)) this.ledger.pending.delete(each);
  }

  /** Lets the late requests take effect that are due at this call. That goes by the number of GETs, so that it does not depend on anyone's speed. */
  applyDueRequests(asked: StepLedger, isRead: boolean): void {
    const { context } = this;
    const { reads, ms } = this.scenario.lateBy ?? DEFAULT_LATE_BY;
    for (const each of this.defersLateRequests ? [] : this.ledger.pending) {
      if (each.of === asked && (isRead || each.isRunning)) each.questions++;
      const age = context.now() - each.at;
      const isOverdue = !context.hasVirtualClock && age >= MAX_LATE_REQUEST_MS * context.timeoutFactor;
      if (isOverdue || (each.questions > reads && age >= ms)) this.arrive(each);
    }
  }

  /** Lets all late requests take effect now. */
  applyAllLateRequests(): void {
    for (const each of this.ledger.pending) this.arrive(each);
  }

  private arrive(pending: LateRequest): void {
    const { of: stepLedger, verb, key } = pending;
    this.ledger.pending.delete(pending);
    this.changes++;
    if (verb === 'do') this.applyStep(stepLedger, key, true);
    else if (this.accepted.has(pending) || this.acceptInverse(stepLedger, key, true)) this.reverse(stepLedger);
  }
}
