/**
 * Simulates the services that the steps of one saga call. Each of `do`, `undo` and `read` checks the call (`rules`), picks its fault, applies its
 * effect (`effects`), records it in the trace (`witness`), and returns what the orchestrator gets. A parameter `of` is the ledger of the call's step.
 * A fault's `effect` says whether the request is carried out, and its `reply` what the caller gets, where `'true'` is the real response.
 */

import { NO_FAULT } from '../../../conformance/harness/search/faults.ts';
import { preciseTime, sleep } from '../../../conformance/io/clock.ts';
import { reason } from '../../../properties/results/reasons/index.ts';
import type { Body, CallRules } from './call-rules.ts';
import type { ServiceEffects } from './effects.ts';
import { FAULTS, FAULTS_AT, type FaultPlan, isUnusualAnswer, type SagaFaultName, type ServiceFault } from './faults.ts';
import type { CallVerb, Ledger, StepLedger } from './ledger.ts';
import { SagaTraceHistory } from './reasons/history.ts';
import { leftReason } from './reasons/violations.ts';
import type { SagaRunContext } from './run-context.ts';
import { NOTES, type SagaWitness } from './witness.ts';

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
export type Served = ServiceReply | null;

export interface ServicesOptions {
  readonly context: SagaRunContext;
  readonly ledger: Ledger;
  readonly effects: ServiceEffects;
  readonly rules: CallRules;
  readonly witness: SagaWitness;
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
    if (stuck?.undo.isDenied !== true || !isKept) this.stuck = undefined;
    this.ledger.killed();
    for (const end of this.atKill.splice(0)) end();
  }

  reopen(): void {
    this.stuck = undefined;
    this.ledger.reopen(this.context.now());
  }

  async do(of: StepLedger, key: string, body: Body, deadline: number): Promise<Served> {
    const { effects, rules, witness } = this.options;
    rules.do(of, body, deadline);
    const fault = this.countAndPickFault('do', of, key);
    if (!of.keys.has(key)) of.keys.set(key, false);
    witness.called(of, key);
    const isKnown = effects.recalled(of, 'do', key) !== undefined;
    if (fault.effect === 'refusal' && of.effects.length === 0) of.isClosed = true;
    const isKeyInUse = effects.isRunning(of, 'do', key) && of.keys.get(key) === false;
    let reply: ServiceReply = BUSY;
    if (!isKeyInUse && fault.effect === 'late') {
      if (!isKnown) effects.later(of, 'do', key, fault.reply === 'busy' ? 'running' : 'on its way');
    } else if (!isKeyInUse && fault.effect !== 'never') {
      const id = effects.take(of, key);
      of.do.isDenied ||= id === null;
      reply = id === null ? REFUSED : { status: 200, body: { id } };
    }
    const served = await this.deliver('do', of, fault, reply);
    if (served === null) witness.timedOut(of);
    else witness.answered(of, 'step.answered', outcomeOf(served), served.status);
    return served;
  }

  async undo(of: StepLedger, key: string, body: Body): Promise<Served> {
    const { effects, rules, witness } = this.options;
    const { context, stuck, ledger } = this;
    rules.undo(of, key, body);
    if (stuck !== undefined && stuck !== of && of.undo.count === 0 && ledger.workflow.after_failed_inverse === 'stop')
      context.reportViolation(
        'SAGA-43',
        `the inverse of ${of.name} begins after that of ${stuck.name} has failed`,
        leftReason(new SagaTraceHistory(witness.lines), stuck),
      );
    const fault = this.countAndPickFault('undo', of, key);
    of.inverseKeys.add(key);
    witness.undoCalled(of, key);
    if (of.stands && effects.isInverseOfAnother(of, key))
      context.reportViolation(
        'SAGA-31',
        `the inverse of ${of.name} has a key that another saga has used, so the service reverses nothing`,
        reason('saga/inverse-key-of-another-saga', { step: of.name }),
      );
    const isKnown = effects.recalled(of, 'undo', key) !== undefined;
    of.undo.isDenied ||= fault.effect === 'refusal' && !isKnown && of.reversed === 0;
    const getsRealReply = fault.reply === 'true' && fault.delay === undefined && fault.kills !== true;
    let reply = ACCEPTED;
    if (of.undo.isDenied) {
      effects.drop(of, 'undo');
      reply = REFUSED;
    } else if (effects.isRunning(of, 'undo', key)) reply = BUSY;
    else if (fault.effect === 'late' && !getsRealReply)
      effects.later(of, 'undo', key, fault.reply === 'busy' ? 'running' : 'on its way');
    else if ((fault.effect !== 'never' || getsRealReply) && effects.accept(of, key)) {
      if (fault.effect === 'late') effects.later(of, 'undo', key, 'accepted');
      else if (fault.effect !== 'never') effects.reverse(of);
    }
    const isLast = (fault.reply === 503 || fault.reply === 429) && of.undo.inThisLife >= of.step.retries.attempts;
    const fails = (isLast && !of.undo.isUnknown && !of.undo.isAccepted) || (reply === REFUSED && getsRealReply);
    const { killCount: killsBefore } = context;
    const isClear = fails && (await this.letOthersBegin(of));
    const served = await this.deliver('undo', of, fault, reply, killsBefore);
    if (served === null) {
      witness.note(of.name, NOTES.silent);
      return null;
    }
    if (isClear && this.stuck?.undo.isDenied !== true) [this.stuck, this.stuckAt] = [of, context.now()];
    witness.answered(of, 'inverse.answered', fails ? 'failed' : outcomeOf(served), served.status);
    return served;
  }

  async read(of: StepLedger): Promise<Served> {
    const { rules, witness } = this.options;
    rules.read(of);
    const fault = this.countAndPickFault('read', of, '');
    const { status } = of.step.provider;
    const isFinal = status === 'final';
    let reply: ServiceReply = { status: 404, body: { final: isFinal } };
    if (status === 'none' || of.isReadOnly) reply = { status: 501, body: { error: 'this service cannot say' } };
    else if (of.stands) reply = { status: 200, body: { state: 'committed', id: of.effects.at(-1) } };
    else if (of.effects.length > 0) reply = { status: 200, body: { state: 'reversed' } };
    else if (isFinal && fault.effect === 'now') this.close(of);
    const { stands } = of;
    const served = await this.deliver('read', of, fault, reply);
    const isTrue = served?.status === reply.status && served.isCut !== true;
    if (!isTrue || !(reply.status === 200 || (reply.status === 404 && isFinal))) {
      of.unclearReads++;
      if (!isTrue) witness.note(of.name, NOTES.unreadable);
      else if (reply.status === 404 && of.do.isUnknown) witness.read(of, 'unknown');
      return served;
    }
    if (stands || reply.status === 404 || of.do.isUnknown) witness.read(of, stands ? 'committed' : 'absent');
    else witness.note(of.name, NOTES.reversed);
    of.isUnread = false;
    of.do.isUnknown = false;
    if (!stands) of.undo.isUnknown = false;
    return served;
  }

  /** A final "not found" closes the keys that the service has seen; if there are none, it closes the step. */
  private close(of: StepLedger): void {
    of.do.isDenied = true;
    of.isClosed ||= of.keys.size === 0;
    for (const key of of.keys.keys()) of.keys.set(key, true);
    this.options.effects.drop(of, 'do');
  }

  /** Counts a call, and returns its fault. */
  private countAndPickFault(verb: CallVerb, of: StepLedger, key: string): ServiceFault {
    const { context, ledger } = this;
    const calls = of[verb];
    const lifetime = of.step.provider.forgets_keys_after_ms ?? Number.POSITIVE_INFINITY;
    calls.firstAt ??= context.now();
    if (verb !== 'read' && context.now() > calls.firstAt + lifetime) context.hasOutlivedKey = true;
    calls.count++;
    calls.inThisLife++;
    ledger.calls++;
    of.polls = verb === 'read' ? of.polls + 1 : 0;
    this.lastCall = preciseTime();
    this.options.effects.catchUp(of, verb === 'read');
    const { lasting } = calls;
    const lasts =
      lasting !== undefined && (lasting.fault.isStored !== true || lasting.key === key) && lasting.left-- > 0;
    const name = context.isSpared ? undefined : this.options.plan.at(verb, of.name, this.offered(verb, of, lasts));
    const fault: ServiceFault = name !== undefined ? FAULTS[name] : lasts ? lasting.fault : NO_FAULT;
    if (name !== undefined && fault.lasts === true)
      calls.lasting = { fault, key, left: verb === 'read' ? this.options.outage - 1 : Number.POSITIVE_INFINITY };
    return fault;
  }

  /** Returns the faults that the search may choose at this call. `lasts` says that a lasting fault already hits it. */
  private offered(verb: CallVerb, of: StepLedger, lasts: boolean): readonly SagaFaultName[] {
    const { remembers_keys, status } = of.step.provider;
    if (of.polls > SEARCHED_POLLS || (verb === 'read' && status === 'none')) return [];
    const hasKeys = verb === 'undo' || (remembers_keys && !of.isReadOnly);
    return FAULTS_AT[verb].filter((name) => {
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
    of: StepLedger,
    fault: ServiceFault,
    reply: ServiceReply,
    killsBefore = this.context.killCount,
  ): Promise<Served> {
    const { context, ledger } = this;
    const calls = of[verb];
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
    calls.isAccepted ||= served?.status === 200;
    calls.isUnknown = !isSettled && (calls.isUnknown || outcome !== 'throttled');
    if (calls.isUnknown || calls.isAccepted) calls.mayHaveActedAt ??= at;
    const isAwaited = verb === 'read' && (served?.status === 404 || (of.stands && of.undo.count > 0));
    ledger.isPausing = !isSettled || isAwaited;
    this.lastCall = preciseTime();
    if (context.killCount !== killsBefore) return null;
    calls.failed = isSettled ? undefined : { at, status: served?.status ?? 0 };
    if (served?.retryAfterMs !== undefined) {
      calls.notBefore = context.now() + served.retryAfterMs;
      ledger.retryAfterMs = Math.max(ledger.retryAfterMs, served.retryAfterMs);
    }
    const mayKill = ledger.isPausing && of.polls < SEARCHED_POLLS && context.cannotCrash === null;
    if (mayKill && this.options.plan.at('waits', of.name, context.mayKill ? FAULTS_AT.waits : []) !== undefined)
      context.killInPause(of.step.retries.backoff_ms);
    return served;
  }

  /** Under a virtual clock, a Retry-After is 12 seconds, or at times two hours if the saga has more than a day. In real time it is one second. */
  private replyOf({ reply: how, kills }: ServiceFault, reply: ServiceReply, count: number): Served {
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
    const isApart = (each: StepLedger) => each !== failing && each.stands && !failing.builtOn.includes(each.name);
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
