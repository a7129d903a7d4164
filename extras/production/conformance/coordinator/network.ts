/**
 * Simulates the network between the coordinator and its peers during one schedule. `arrived` queues each call of the coordinator. Once that is idle,
 * run-schedule.ts takes one call with `next` and passes it to `handle`, which injects a fault or responds. Calls and responses go into the trace and the
 * composite's history. Seeds depend on the order of `faultsAt`.
 *
 * faults.ts explains the fields of a fault. Its `reply` is `'true'` for the real result, 503 for a definite error, and `'none'` for a lost reply. `exchangeStepsOf`
 * splits a fault into steps, such as `wait`, `carryOut` and `answer`. `round` counts how often the coordinator has become idle, and so gives the age of a call.
 */

import type { ServedResponse } from '../../../../conformance/harness/process/wire/peer.ts';
import { type ExchangeStep, exchangeStepsOf } from '../../../../conformance/harness/search/executor.ts';
import { NO_FAULT } from '../../../../conformance/harness/search/faults.ts';
import { ERROR_CODES } from '../../../../conformance/kit/contract/errors.ts';
import type { Decision } from '../../../../model/names.ts';
import type { ObservationBody } from '../../../../model/observation.ts';
import { type CoordinatorFault, type CoordinatorFaultName, FAULTS } from './faults.ts';
import type { CallResponse, RecordedCall } from './history.ts';
import { errorOf } from './session.ts';
import type { CoordinatorCall, JsonFields, SimulatedChild, SimulatedComposite } from './simulated-composite.ts';

export interface OpenCall extends CoordinatorCall {
  /** The name of the fault point, such as "c1 commit child-2". */
  readonly name: string;
  readonly round: number;
  readonly exchange: RecordedCall;
  readonly send: (served: ServedResponse) => void;
  /** The call is held back until this time, and then continued by `resume`. */
  until: number;
  resume?: () => void;
}

/** The fields of which one is wrong in a foreign receipt. The scenario's `variant` selects it. */
const FOREIGN_FIELDS = ['childId', 'compositeId', 'compositeDigest', 'sinkId', 'handleId', 'actDigest'];
const NOT_YET = ['POSTING', 'HOLD', 'PREPARED', 'NEVER_PREPARED'];
const KILLS: readonly CoordinatorFaultName[] = ['kill-after', 'kill-before', 'kill-late', 'kill-long'];
/** A call that is retried without a pause waits for the next step of the clock after this many tries. */
const MAX_TRIES_AT_ONCE = 8;

function responseOf(
  meant: JsonFields | number,
  sent: JsonFields | undefined,
  variant = 0,
): Pick<CallResponse, 'kind' | 'word'> {
  if (typeof meant !== 'number')
    return {
      kind: sent === undefined ? 'result' : 'retired',
      word: String(meant.decision ?? meant.value ?? meant.current),
    };
  if (sent === undefined) return { kind: 'error', word: String(meant) };
  return sent.receipt === undefined
    ? { kind: 'garbled', word: `the word ${sent.value}` }
    : { kind: 'foreign', word: FOREIGN_FIELDS[variant % 6] ?? '' };
}

/** Returns what the fault's reply amounts to (a result or an error code), and the result to send in its place if the two differ. */
function answerTo(
  { composite, child, method }: CoordinatorCall,
  { reply }: CoordinatorFault,
  result: JsonFields,
): [meant: JsonFields | number, sent?: JsonFields] {
  const { variant = 0, error } = composite.spec;
  const lost = error ?? (variant % 2 === 0 ? ERROR_CODES.noReply : ERROR_CODES.indefinite);
  if (reply === 'true') return [result];
  if (reply === 503) return [ERROR_CODES.definite];
  if (reply === 'no value') return [ERROR_CODES.refusedWithoutValue];
  if (reply === 'garbled') return [lost, { outcome: 'refused', value: 'PENDING' }];
  if (reply === 'retired') return [result, { ...result, value: 'RETIRED', retiredValue: result.value }];
  if (reply === 'not yet') return [{ decision: NOT_YET[method === 'sink.abort' ? 1 + (variant % 2) : variant % 4] }];
  if (reply !== 'foreign' || child === undefined) return [lost];
  const decision = method === 'sink.prepare' ? 'PREPARED' : 'EFFECTUATED';
  const receipt = { ...composite.receiptOf(child, decision), [FOREIGN_FIELDS[variant % 6] ?? '']: 'another' };
  return [lost, { decision, receipt }];
}

export class CoordinatorNetwork {
  open: OpenCall[] = [];
  /** Delayed requests that have not taken effect yet. `overtaken` counts down the calls about their composite that may still overtake them. */
  delayedRequests: { readonly call: CoordinatorCall; overtaken: number }[] = [];
  /** The faults that also hit the retries of a call, by the name of that call. */
  readonly outages = new Map<string, { readonly fault: CoordinatorFault; readonly until: number }>();
  readonly tries = new Map<string, number>();
  round = 0;
  /** How many different compensations the coordinator has asked for. */
  compensationsRequested = 0;
  private readonly now: () => number;
  private readonly outageMs: number;

  constructor(now: () => number, outageMs: number) {
    this.now = now;
    this.outageMs = outageMs;
  }

  arrived(call: CoordinatorCall): Promise<ServedResponse> {
    const { method, composite, child, value, attempt } = call;
    const { history } = composite;
    const { kills, steps } = history;
    const exchange: RecordedCall = {
      method,
      child: child?.name,
      attempt,
      kills: kills.length,
      steps,
      at: this.now(),
      events: [],
    };
    history.calls.push(exchange);
    const say = (body: ObservationBody, to?: SimulatedChild) =>
      exchange.events.push(composite.say('coordinator', body, to));
    if (method === 'ped.issue' && child !== undefined && attempt > child.highestAttempt) {
      child.highestAttempt = attempt;
      this.compensationsRequested++;
    }
    if (method === 'sink.prepare') say({ type: 'prepare.sent' }, child);
    else if (method === 'log.read') say({ type: 'log.invoked', operation: 'read' });
    else if (method === 'log.cas') say({ type: 'log.invoked', operation: 'cas', value });
    else if (method === 'ped.issue') say({ type: 'compensation.issued', attempt, through: 'fresh' }, child);
    else if ((method === 'sink.commit' || method === 'sink.abort') && child !== undefined) {
      child.wasSentDecision ||= value === composite.log;
      say({ type: 'decision.sent', value }, child);
    }
    composite.seen.cas ||= method === 'log.cas';
    const name = [`c${composite.spec.n}`, method.split('.')[1], ...(child === undefined ? [] : [child.name])].join(' ');
    return new Promise((send) => this.open.push({ ...call, name, exchange, round: this.round, send, until: 0 }));
  }

  /** Picks the call to handle next. A check of EH_C or a commit of a post-only child comes first, so that one which was sent too early is noticed. */
  next(newestFirst: boolean): OpenCall | undefined {
    const rank = ({ method, child }: CoordinatorCall) =>
      Number(method !== 'ped.check' && child?.given.prepare !== false);
    const age = (a: OpenCall, b: OpenCall) => a.round - b.round || Number(a.name > b.name) - Number(a.name < b.name);
    const due = this.open.filter(({ until }) => until <= this.now());
    return due.sort((a, b) => rank(a) - rank(b) || (newestFirst ? age(b, a) : age(a, b)))[0];
  }

  /** Responds to the call or holds it back. `choose` is asked only if no earlier fault decides, and only then is a fault returned. */
  handle(
    call: OpenCall,
    choose: (faults: readonly CoordinatorFaultName[]) => CoordinatorFaultName | undefined,
  ): CoordinatorFault | undefined {
    const { composite, name } = call;
    const tries = (this.tries.get(name) ?? 0) + 1;
    this.tries.set(name, tries);
    const outage = this.outages.get(name);
    if (call.resume !== undefined) call.resume();
    else if (tries > MAX_TRIES_AT_ONCE) {
      this.note(call, 'it was repeated without a pause');
      call.until = this.now() + 1;
    } else if (outage !== undefined && outage.until > this.now()) this.injectFault(call, outage.fault);
    else {
      for (const each of this.delayedRequests) if (each.call.composite === composite) each.overtaken--;
      this.applyDelayed(({ overtaken }) => overtaken < 0);
      const chosen = choose(this.faultsAt(call));
      const fault: CoordinatorFault = chosen === undefined ? NO_FAULT : FAULTS[chosen];
      if (chosen !== undefined && fault.repeats !== true) this.note(call, fault.text, chosen === 'revoked');
      if (fault.lasts === true)
        this.outages.set(name, {
          fault: chosen === 'not-yet' ? fault : FAULTS.down,
          until: this.now() + this.outageMs,
        });
      this.injectFault(call, fault);
      return fault;
    }
    return undefined;
  }

  /** Lets the delayed requests that are due take effect. */
  applyDelayed(isDue: (each: CoordinatorNetwork['delayedRequests'][number]) => boolean): void {
    const due = this.delayedRequests.filter(isDue);
    this.delayedRequests = this.delayedRequests.filter((each) => !due.includes(each));
    for (const { call } of due) call.composite.apply(call);
  }

  /** Records a fault. With `isNoExcuse` the monitors do not see it, so it does not justify an abort. */
  private note({ composite, child, name, exchange }: OpenCall, text: string, isNoExcuse = false): void {
    composite.seen.fault ||= child?.given.required !== false;
    composite.seen.logFault ||= child === undefined;
    if (isNoExcuse) return;
    exchange.events.push(composite.say('engine', { type: 'fault', fault: `${name.replace(/^\S+ /, '')}: ${text}` }));
  }

  private faultsAt(call: OpenCall): readonly CoordinatorFaultName[] {
    const { method, composite, child, value } = call;
    const isEmpty = composite.log === 'EMPTY';
    const isCas = method === 'log.cas';
    const isLog = isCas || method === 'log.read';
    const isVote = method === 'sink.prepare';
    /** No coordinator can notice a revocation while its CAS is on its way. */
    const isWriting = (each: CoordinatorCall) =>
      each !== call && each.composite === composite && each.method === 'log.cas';
    const canRevoke =
      !composite.isRevoked && ![...this.open, ...this.delayedRequests.map((each) => each.call)].some(isWriting);
    const only = (condition: boolean, ...faults: CoordinatorFaultName[]) => (condition ? faults : []);
    return [
      ...only(method !== 'ped.check', 'reply-lost', 'slow'),
      ...only(composite.canCommit, 'rival-commit', 'rival-finishes', ...only(isCas, 'commit-unsaid')),
      ...only(isEmpty, 'rival-abort', 'rival-releases', ...only(isCas, 'abort-unsaid')),
      ...only(!isEmpty && isLog, 'retired', ...only(isCas, 'no-value')),
      ...only(method === 'sink.commit' || (method === 'sink.abort' && child?.end === 'promised'), 'not-yet'),
      ...only(isVote || method === 'sink.commit', 'foreign-receipt'),
      ...only(isVote && this.now() < composite.given.deadlineAt, 'at-deadline'),
      ...only(canRevoke, isCas && value === 'COMMIT' ? 'lost-revoked' : 'revoked'),
      ...only(isLog, 'garbled'),
      ...only(isCas || method.startsWith('sink.'), 'late', 'deaf'),
      ...only(true, 'down', 'held', 'request-lost', 'repeat', ...KILLS),
    ];
  }

  private injectFault(call: OpenCall, fault: CoordinatorFault): void {
    const { effect, reply, revokes, rival, finishes } = fault;
    call.exchange.isLost = effect === 'never' && (reply === 'none' || reply === 503);
    if (revokes === true) call.composite.revoke();
    if (rival !== undefined) call.composite.decideAsOtherIncarnation(rival, finishes === true);
    this.runFaultSteps(call, fault, exchangeStepsOf(fault));
  }

  /**
   * Takes the steps of a fault. `result` is the true result once the call was carried out. A kill is left to run-schedule.ts, and the call gets no response.
   */
  private runFaultSteps(
    call: OpenCall,
    fault: CoordinatorFault,
    [step, ...rest]: readonly ExchangeStep[],
    result: JsonFields = {},
  ): void {
    if (step === 'wait') {
      call.until = fault.untilDeadline === true ? call.composite.given.deadlineAt : this.now() + this.outageMs;
      call.resume = () => this.runFaultSteps(call, fault, rest, result);
    }
    if (step === 'carryOut' && fault.effect === 'late') this.delayedRequests.push({ call, overtaken: 1 });
    if (step === 'carryOut')
      this.runFaultSteps(call, fault, rest, fault.effect === 'late' ? {} : call.composite.apply(call));
    if (step === 'answer') this.answer(call, ...answerTo(call, fault, result));
  }

  /** `meant` is the result or an error code. `sent`, if given, goes on the wire in its place. */
  answer(call: OpenCall, meant: JsonFields | number, sent?: JsonFields): void {
    const { method, composite, child, exchange } = call;
    const say = (body: ObservationBody, of?: SimulatedChild) =>
      exchange.events.push(composite.say('coordinator', body, of));
    const response = responseOf(meant, sent, composite.spec.variant);
    exchange.response = { ...response, at: this.now(), callsMadeBefore: composite.history.calls.length };
    const { value, outcome, decision, reasonCode, current } = typeof meant === 'number' ? ({} as JsonFields) : meant;
    if (method === 'log.read' || method === 'log.cas') {
      const failed = meant === ERROR_CODES.refusedWithoutValue ? 'refused_no_value' : 'unknown';
      const withValue = { outcome: (outcome ?? 'value') as 'won', value: value as Decision };
      say({
        type: 'log.answered',
        operation: method === 'log.cas' ? 'cas' : 'read',
        ...(value === undefined ? { outcome: failed } : withValue),
      });
    } else if (typeof current === 'boolean') say({ type: 'handle.checked', current });
    else if (method === 'sink.prepare' && decision === 'REJECTED')
      say({ type: 'vote.received', vote: decision, code: String(reasonCode) }, child);
    else if (method === 'sink.prepare' && decision === 'PREPARED' && child !== undefined) {
      if (child.vote === 'none') child.vote = composite.seen.deadline ? 'late' : 'in time';
      say({ type: 'vote.received', vote: decision }, child);
    }
    this.open = this.open.filter((each) => each !== call);
    const result = sent ?? meant;
    call.send(typeof result === 'number' ? errorOf(result) : { kind: 'result', result });
  }

  hasNoPendingCall(composite: SimulatedComposite): boolean {
    const isAbout = (call: CoordinatorCall) => call.composite === composite;
    return !this.open.some(isAbout) && !this.delayedRequests.some(({ call }) => isAbout(call));
  }
}
