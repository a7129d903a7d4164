/**
 * Simulates the services that the steps of one saga call. Each of `do`, `undo` and `read` checks the call (`rules`), picks its fault, applies its effect
 * (`effects`), records it in the trace (`witness`), and returns what the orchestrator gets. A fault's `effect` says whether the request is carried out,
 * and its `reply` what the caller gets, where `'true'` is the real response, `'cut'` a truncated one, and `'busy'` says that the key is in use. A fault
 * that `lasts` hits the retries too.
 */

import { NO_FAULT } from '../../../conformance/harness/search/faults.ts';
import { preciseTime, sleep } from '../../../conformance/io/clock.ts';
import { reason } from '../../../properties/results/reasons/index.ts';
import type { Body, CallRules } from './call-rules.ts';
import type { ServiceEffects } from './effects.ts';
import {
  FAULTS,
  type FaultPlan,
  isUnusualAnswer,
  POSSIBLE_FAULTS_BY_VERB,
  type SagaFaultName,
  type ServiceFault,
} from './faults.ts';
import type { CallVerb, Ledger, StepLedger } from './ledger.ts';
import { SagaTraceHistory } from './reasons/history.ts';
import { diagnoseStepNotUndone } from './reasons/violations.ts';
import type { SagaRunContext } from './run-context.ts';
import { type SagaTraceWriter, TRACE_NOTES } from './witness.ts';

export interface ServiceReply {
  readonly status: number;
  /** A string is sent as HTML, like the error page of a proxy. */
  readonly body: object | string;
  readonly retryAfterMs?: number;
  /** If true, the connection breaks after the first byte of the body. */
  readonly isCut?: boolean;
  /** Is called once the response is on its way. */
  readonly sent?: () => void;
}
/** Null means that no response comes. */
export type ReplyOrNone = ServiceReply | null;

export interface ServicesOptions {
  readonly context: SagaRunContext;
  readonly ledger: Ledger;
  readonly effects: ServiceEffects;
  readonly rules: CallRules;
  readonly witness: SagaTraceWriter;
  readonly plan: FaultPlan;
  /** If true, the search may also choose a busy key, and error statuses other than 503. */
  readonly withAdded: boolean;
  /** The number of GETs that a lasting fault hits. It hits every POST. */
  readonly outage: number;
  /** A held response is released once the saga has made no call for this many real ms. */
  readonly holdMs: number;
}

const REFUSED: ServiceReply = { status: 409, body: { error: 'refused for good' } };
const BUSY: ServiceReply = {
  status: 409,
  body: { error: 'a request with this key is in progress', code: 'key_in_use' },
};
const ACCEPTED: ServiceReply = { status: 200, body: {} };
const ERRORS: Readonly<Record<number, object | string>> = {
  429: { error: 'too many requests' },
  500: { error: 'internal error' },
  502: '<html><body><h1>502 Bad Gateway</h1></body></html>',
  503: { error: 'not now: nothing happened' },
  504: { error: 'the upstream did not answer in time' },
};
/** Of the GETs in a row, only this many can get a fault from the search. */
const SEARCHED_POLLS = 3;
/** A response is held back for at most this many times the quiet period that it waits for. */
const LONGEST_HOLD = 4;
/** The real ms after which an orchestrator is expected to have saved a response. */
const KEPT_AFTER_MS = 250;

export class Services {
  private readonly options: ServicesOptions;
  private readonly context: SagaRunContext;
  private readonly ledger: Ledger;
  private lastCall = 0;
  /** The step whose failed inverse the orchestrator has certainly learnt of. No other inverse may begin after that (SAGA-43). */
  private stuck: StepLedger | undefined;
  private stuckAt = 0;
  /** Each function ends the wait of a slow reply. Such a reply must be lost at a kill, since later it would undo what the restart has found out. */
  private readonly atKill: (() => void)[] = [];

  constructor(options: ServicesOptions) {
    this.options = options;
    this.context = options.context;
    this.ledger = options.ledger;
  }

  /** Notes a kill. Tries count anew after it, but a refusal that the orchestrator has had the time to save still holds. */
  killed(): void {
    const { context, stuck, stuckAt } = this;
    const isKept = context.now() > stuckAt + (context.hasVirtualClock ? 0 : KEPT_AFTER_MS * context.timeoutFactor);
    if (stuck?.undo.isDefinitelyRefused !== true || !isKept) this.stuck = undefined;
    this.ledger.killed();
    for (const end of this.atKill.splice(0)) end();
  }

  reopen(): void {
    this.stuck = undefined;
    this.ledger.reopen(this.context.now());
  }

  async do(stepLedger: StepLedger, key: string, body: Body, deadline: number): Promise<ReplyOrNone> {
    const { effects, rules, witness } = this.options;
    rules.do(stepLedger, body, deadline);
    const fault = this.countAndPickFault('do', stepLedger, key);
    if (!stepLedger.keys.has(key)) stepLedger.keys.set(key, false);
    witness.called(stepLedger, key);
    const isKnown = effects.idRememberedFor(stepLedger, 'do', key) !== undefined;
    if (fault.effect === 'refusal' && stepLedger.effects.length === 0) stepLedger.refusesNewEffects = true;
    const isKeyInUse = effects.isRunning(stepLedger, 'do', key) && stepLedger.keys.get(key) === false;
    let reply: ServiceReply = BUSY;
    if (!isKeyInUse && fault.effect === 'late') {
      if (!isKnown) effects.deferRequest(stepLedger, 'do', key, fault.reply === 'busy' ? 'running' : 'on its way');
    } else if (!isKeyInUse && fault.effect !== 'never') {
      const id = effects.applyStep(stepLedger, key);
      stepLedger.do.isDefinitelyRefused ||= id === null;
      reply = id === null ? REFUSED : { status: 200, body: { id } };
    }
    const served = await this.deliver('do', stepLedger, fault, reply);
    if (served === null) witness.timedOut(stepLedger);
    else witness.answered(stepLedger, 'step.answered', outcomeOf(served), served.status);
    return served;
  }

  async undo(stepLedger: StepLedger, key: string, body: Body): Promise<ReplyOrNone> {
    const { effects, rules, witness } = this.options;
    const { context, stuck, ledger } = this;
    rules.undo(stepLedger, key, body);
    if (
      stuck !== undefined &&
      stuck !== stepLedger &&
      stepLedger.undo.count === 0 &&
      ledger.workflow.after_failed_inverse === 'stop'
    )
      context.reportViolation(
        'SAGA-43',
        `the inverse of ${stepLedger.name} begins after that of ${stuck.name} has failed`,
        diagnoseStepNotUndone(new SagaTraceHistory(witness.lines), stuck),
      );
    const fault = this.countAndPickFault('undo', stepLedger, key);
    stepLedger.inverseKeys.add(key);
    witness.undoCalled(stepLedger, key);
    if (stepLedger.isEffectApplied && effects.isInverseOfAnother(stepLedger, key))
      context.reportViolation(
        'SAGA-31',
        `the inverse of ${stepLedger.name} has a key that another saga has used, so the service reverses nothing`,
        reason('saga/inverse-key-of-another-saga', { step: stepLedger.name }),
      );
    const isKnown = effects.idRememberedFor(stepLedger, 'undo', key) !== undefined;
    stepLedger.undo.isDefinitelyRefused ||= fault.effect === 'refusal' && !isKnown && stepLedger.reversed === 0;
    const getsRealReply = fault.reply === 'true' && fault.delay === undefined && fault.kills !== true;
    let reply = ACCEPTED;
    if (stepLedger.undo.isDefinitelyRefused) {
      effects.dropLateRequests(stepLedger, 'undo');
      reply = REFUSED;
    } else if (effects.isRunning(stepLedger, 'undo', key)) reply = BUSY;
    else if (fault.effect === 'late' && !getsRealReply)
      effects.deferRequest(stepLedger, 'undo', key, fault.reply === 'busy' ? 'running' : 'on its way');
    else if ((fault.effect !== 'never' || getsRealReply) && effects.acceptInverse(stepLedger, key)) {
      if (fault.effect === 'late') effects.deferRequest(stepLedger, 'undo', key, 'accepted');
      else if (fault.effect !== 'never') effects.reverse(stepLedger);
    }
    const isLast =
      (fault.reply === 503 || fault.reply === 429) &&
      stepLedger.undo.countSinceRestart >= stepLedger.step.retries.attempts;
    const fails =
      (isLast && !stepLedger.undo.isOutcomeUnknown && !stepLedger.undo.hasGot200) ||
      (reply === REFUSED && getsRealReply);
    const { killCount: killsBefore } = context;
    const isClear = fails && (await this.letOthersBegin(stepLedger));
    const served = await this.deliver('undo', stepLedger, fault, reply, killsBefore);
    if (served === null) {
      witness.note(stepLedger.name, TRACE_NOTES.silent);
      return null;
    }
    if (isClear && this.stuck?.undo.isDefinitelyRefused !== true)
      [this.stuck, this.stuckAt] = [stepLedger, context.now()];
    witness.answered(stepLedger, 'inverse.answered', fails ? 'failed' : outcomeOf(served), served.status);
    return served;
  }

  async read(stepLedger: StepLedger): Promise<ReplyOrNone> {
    const { rules, witness } = this.options;
    rules.read(stepLedger);
    const fault = this.countAndPickFault('read', stepLedger, '');
    const { status } = stepLedger.step.provider;
    const isFinal = status === 'final';
    let reply: ServiceReply = { status: 404, body: { final: isFinal } };
    if (status === 'none' || stepLedger.isReadOnly) reply = { status: 501, body: { error: 'this service cannot say' } };
    else if (stepLedger.isEffectApplied)
      reply = { status: 200, body: { state: 'committed', id: stepLedger.effects.at(-1) } };
    else if (stepLedger.effects.length > 0) reply = { status: 200, body: { state: 'reversed' } };
    else if (isFinal && fault.effect === 'now') this.close(stepLedger);
    const { isEffectApplied: stands } = stepLedger;
    const served = await this.deliver('read', stepLedger, fault, reply);
    const isTrue = served?.status === reply.status && served.isCut !== true;
    if (!isTrue || !(reply.status === 200 || (reply.status === 404 && isFinal))) {
      stepLedger.inconclusiveReads++;
      if (!isTrue) witness.note(stepLedger.name, TRACE_NOTES.unreadable);
      else if (reply.status === 404 && stepLedger.do.isOutcomeUnknown) witness.read(stepLedger, 'unknown');
      return served;
    }
    if (stands || reply.status === 404 || stepLedger.do.isOutcomeUnknown)
      witness.read(stepLedger, stands ? 'committed' : 'absent');
    else witness.note(stepLedger.name, TRACE_NOTES.reversed);
    stepLedger.hasUnreadChange = false;
    stepLedger.do.isOutcomeUnknown = false;
    if (!stands) stepLedger.undo.isOutcomeUnknown = false;
    return served;
  }

  /** A final "not found" closes the keys that the service has seen; if there are none, it closes the step. */
  private close(stepLedger: StepLedger): void {
    stepLedger.do.isDefinitelyRefused = true;
    stepLedger.refusesNewEffects ||= stepLedger.keys.size === 0;
    for (const key of stepLedger.keys.keys()) stepLedger.keys.set(key, true);
    this.options.effects.dropLateRequests(stepLedger, 'do');
  }

  /** Counts a call, and returns its fault. */
  private countAndPickFault(verb: CallVerb, stepLedger: StepLedger, key: string): ServiceFault {
    const { context, ledger } = this;
    const calls = stepLedger[verb];
    const lifetime = stepLedger.step.provider.forgets_keys_after_ms ?? Number.POSITIVE_INFINITY;
    calls.firstAt ??= context.now();
    if (verb !== 'read' && context.now() > calls.firstAt + lifetime) context.sawCallAfterKeyExpiry = true;
    calls.count++;
    calls.countSinceRestart++;
    ledger.calls++;
    stepLedger.polls = verb === 'read' ? stepLedger.polls + 1 : 0;
    this.lastCall = preciseTime();
    this.options.effects.applyDueRequests(stepLedger, verb === 'read');
    const { persistentFault: lasting } = calls;
    const lasts =
      lasting !== undefined && (lasting.fault.isStored !== true || lasting.key === key) && lasting.left-- > 0;
    const name = context.areFaultsSuspended
      ? undefined
      : this.options.plan.at(verb, stepLedger.name, this.offered(verb, stepLedger, lasts));
    const fault: ServiceFault = name !== undefined ? FAULTS[name] : lasts ? lasting.fault : NO_FAULT;
    if (name !== undefined && fault.lasts === true)
      calls.persistentFault = {
        fault,
        key,
        left: verb === 'read' ? this.options.outage - 1 : Number.POSITIVE_INFINITY,
      };
    return fault;
  }

  /** Returns the faults that the search may choose at this call. `lasts` says that a lasting fault already hits it. */
  private offered(verb: CallVerb, stepLedger: StepLedger, lasts: boolean): readonly SagaFaultName[] {
    const { remembers_keys, status } = stepLedger.step.provider;
    if (stepLedger.polls > SEARCHED_POLLS || (verb === 'read' && status === 'none')) return [];
    const hasKeys = verb === 'undo' || (remembers_keys && !stepLedger.isReadOnly);
    return POSSIBLE_FAULTS_BY_VERB[verb].filter((name) => {
      const fault = FAULTS[name];
      if (lasts && name !== 'kill-before') return false;
      if (fault.kills === true) return this.context.mayKill;
      if (isUnusualAnswer(fault) && !this.options.withAdded) return false;
      if (fault.reply === 'busy' || fault.isStored === true) return hasKeys;
      /** Where nothing can be read, the contract lets an accepted inverse count as done. */
      return status !== 'none' || (name !== 'pending' && name !== 'never-done');
    });
  }

  /**
   * Applies the fault to the real reply, and notes in the ledger what the orchestrator knows from then on. `killsBefore` is the number of kills when the
   * call came.
   */
  private async deliver(
    verb: CallVerb,
    stepLedger: StepLedger,
    fault: ServiceFault,
    reply: ServiceReply,
    killsBefore = this.context.killCount,
  ): Promise<ReplyOrNone> {
    const { context, ledger } = this;
    const calls = stepLedger[verb];
    const at = context.now();
    if (fault.delay === 'reply')
      await Promise.race([
        this.waitForQuiet(2 * this.options.holdMs),
        new Promise<void>((end) => this.atKill.push(end)),
      ]);
    if (fault.kills === true && fault.reply === 'none') context.kill();
    const served = context.killCount === killsBefore ? this.replyOf(fault, reply, calls.count) : null;
    const outcome = served === null || served.isCut === true ? 'error' : outcomeOf(served);
    const isSettled = outcome === 'ok' || outcome === 'failed';
    calls.hasGot200 ||= served?.status === 200;
    calls.isOutcomeUnknown = !isSettled && (calls.isOutcomeUnknown || outcome !== 'throttled');
    if (calls.isOutcomeUnknown || calls.hasGot200) calls.mayHaveActedAt ??= at;
    const isAwaited =
      verb === 'read' && (served?.status === 404 || (stepLedger.isEffectApplied && stepLedger.undo.count > 0));
    ledger.isBackoffDue = !isSettled || isAwaited;
    this.lastCall = preciseTime();
    if (context.killCount !== killsBefore) return null;
    calls.failed = isSettled ? undefined : { at, status: served?.status ?? 0 };
    if (served?.retryAfterMs !== undefined) {
      calls.retryAfterEndsAt = context.now() + served.retryAfterMs;
      ledger.retryAfterMs = Math.max(ledger.retryAfterMs, served.retryAfterMs);
    }
    const mayKill = ledger.isBackoffDue && stepLedger.polls < SEARCHED_POLLS && context.cannotCrash === null;
    if (
      mayKill &&
      this.options.plan.at('waits', stepLedger.name, context.mayKill ? POSSIBLE_FAULTS_BY_VERB.waits : []) !== undefined
    )
      context.killInPause(stepLedger.step.retries.backoff_ms);
    return served;
  }

  /** Under a virtual clock, a Retry-After is 12 seconds, or at times two hours if the saga has more than a day. In real time it is one second. */
  private replyOf({ reply: how, kills }: ServiceFault, reply: ServiceReply, count: number): ReplyOrNone {
    if (how === 'busy') return BUSY;
    if (how === 'none') return null;
    if (how === 'true') return kills === true ? { ...reply, sent: () => this.context.kill() } : reply;
    if (how === 'cut') return reply.status === 200 ? { ...reply, isCut: true } : null;
    const seconds = this.context.hasVirtualClock
      ? this.ledger.workflow.deadline_ms > 86_400_000 && count % 2 === 1
        ? 7_200
        : 12
      : 1;
    return { status: how, body: ERRORS[how] ?? {}, ...(how === 429 ? { retryAfterMs: seconds * 1_000 } : {}) };
  }

  /**
   * Holds back the failure of an inverse while another one may be on its way, which began before the orchestrator could know of the failure. Returns
   * false if other calls go on, so that a later inverse may have crossed the failure.
   */
  private async letOthersBegin(failing: StepLedger): Promise<boolean> {
    const isApart = (each: StepLedger) =>
      each !== failing && each.isEffectApplied && !failing.dependencies.includes(each.name);
    return !this.ledger.steps.some(isApart) || this.waitForQuiet(this.options.holdMs);
  }

  /**
   * Waits until the saga has made no call for this many real ms, and returns false if that does not happen soon. Time in which the harness itself has
   * stood still does not count, or a busy machine would end the wait at the saga's first call.
   */
  private async waitForQuiet(ms: number): Promise<boolean> {
    let waitedMs = 0;
    for (let left = ms; left > 0; left = this.lastCall + ms - preciseTime()) {
      if (waitedMs > LONGEST_HOLD * ms) return false;
      await sleep(left);
      waitedMs += left;
    }
    return true;
  }
}

function outcomeOf({ status, body }: ServiceReply): 'ok' | 'failed' | 'busy' | 'throttled' | 'error' {
  if (status === 429 || status === 503) return 'throttled';
  if (status === 409) return body === BUSY.body ? 'busy' : 'failed';
  return status >= 500 && status !== 501 ? 'error' : 'ok';
}
