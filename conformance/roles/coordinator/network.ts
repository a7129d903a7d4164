/** The calls of one schedule: they wait here until the coordinator is idle, and are answered one at a time, with faults. */
import type { Decision } from '../../../model/names.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import { ERROR_CODES } from '../../contract/errors.ts';
import type { Served } from '../../process/wire/peer.ts';
import type { Exchange, Heard } from './history.ts';
import type { Call, Members, PlayedChild, PlayedComposite } from './played-composite.ts';
import { FAULTS, type Fault } from './scenario.ts';
import { errorOf } from './session.ts';

export interface OpenCall extends Call {
  /** As the injector knows it: "c1 commit child-2". */
  readonly name: string;
  readonly round: number;
  readonly exchange: Exchange;
  readonly send: (served: Served) => void;
  /** It is held back until then, and answered by `resume`. */
  until: number;
  resume?: () => void;
}

const FOREIGN = ['childId', 'compositeId', 'compositeDigest', 'sinkId', 'handleId', 'actDigest'];
const NOT_YET = ['POSTING', 'HOLD', 'PREPARED', 'NEVER_PREPARED'];
const KILLS: readonly Fault[] = ['kill-after', 'kill-before', 'kill-late', 'kill-long'];
/** A call that is repeated without a pause waits for the next step of time after so many tries. */
const MAX_TRIES_AT_ONCE = 8;

function heardOf(meant: Members | number, sent: Members | undefined, variant = 0): Pick<Heard, 'kind' | 'word'> {
  if (typeof meant !== 'number')
    return {
      kind: sent === undefined ? 'result' : 'retired',
      word: String(meant.decision ?? meant.value ?? meant.current),
    };
  if (sent === undefined) return { kind: 'error', word: String(meant) };
  return sent.receipt === undefined
    ? { kind: 'garbled', word: `the word ${sent.value}` }
    : { kind: 'foreign', word: FOREIGN[variant % 6] ?? '' };
}

export class Network {
  open: OpenCall[] = [];
  /** Requests that are on their way, with the number of calls about their composite that overtake them. */
  late: { readonly call: Call; overtaken: number }[] = [];
  /** By the name of a call: the fault that lasts. */
  readonly outages = new Map<string, { readonly fault: Fault; readonly until: number }>();
  readonly tries = new Map<string, number>();
  round = 0;
  /** How many different C' were asked for. */
  attempts = 0;
  private readonly now: () => number;
  private readonly outageMs: number;

  constructor(now: () => number, outageMs: number) {
    this.now = now;
    this.outageMs = outageMs;
  }

  arrived(call: Call): Promise<Served> {
    const { method, composite, child, value, attempt } = call;
    const { history } = composite;
    const { kills, steps } = history;
    const exchange: Exchange = {
      method,
      child: child?.name,
      attempt,
      kills: kills.length,
      steps,
      at: this.now(),
      events: [],
    };
    history.calls.push(exchange);
    const say = (body: ObservationBody, to?: PlayedChild) =>
      exchange.events.push(composite.say('coordinator', body, to));
    if (method === 'ped.issue' && child !== undefined && attempt > child.issued) {
      child.issued = attempt;
      this.attempts++;
    }
    if (method === 'sink.prepare') say({ type: 'prepare.sent' }, child);
    else if (method === 'log.read') say({ type: 'log.invoked', operation: 'read' });
    else if (method === 'log.cas') say({ type: 'log.invoked', operation: 'cas', value });
    else if (method === 'ped.issue') say({ type: 'compensation.issued', attempt, through: 'fresh' }, child);
    else if ((method === 'sink.commit' || method === 'sink.abort') && child !== undefined) {
      child.isTold ||= value === composite.log;
      say({ type: 'decision.sent', value }, child);
    }
    composite.seen.cas ||= method === 'log.cas';
    const name = [`c${composite.spec.n}`, method.split('.')[1], ...(child === undefined ? [] : [child.name])].join(' ');
    return new Promise((send) => this.open.push({ ...call, name, exchange, round: this.round, send, until: 0 }));
  }

  /** A check of EH_C, or a post without a promise, comes first: one that was sent too early then shows. */
  next(newestFirst: boolean): OpenCall | undefined {
    const rank = ({ method, child }: Call) => Number(method !== 'ped.check' && child?.given.prepare !== false);
    const age = (a: OpenCall, b: OpenCall) => a.round - b.round || Number(a.name > b.name) - Number(a.name < b.name);
    const due = this.open.filter(({ until }) => until <= this.now());
    return due.sort((a, b) => rank(a) - rank(b) || (newestFirst ? age(b, a) : age(a, b)))[0];
  }

  /** Answers or holds the call. `choose` is asked only if no earlier fault decides. Returns the fault that it chose. */
  handle(call: OpenCall, choose: (faults: readonly Fault[]) => Fault | undefined): Fault | undefined {
    const { composite, name } = call;
    const tries = (this.tries.get(name) ?? 0) + 1;
    this.tries.set(name, tries);
    const outage = this.outages.get(name);
    if (call.resume !== undefined) call.resume();
    else if (tries > MAX_TRIES_AT_ONCE) {
      this.note(call, 'it was repeated without a pause');
      call.until = this.now() + 1;
    } else if (outage !== undefined && outage.until > this.now()) this.carryOut(call, outage.fault);
    else {
      for (const each of this.late) if (each.call.composite === composite) each.overtaken--;
      this.land(({ overtaken }) => overtaken < 0);
      const fault = choose(this.faultsAt(call));
      if (fault !== undefined && fault !== 'repeat') this.note(call, FAULTS[fault].text, fault === 'revoked');
      const lasting = fault === 'down' || fault === 'deaf' || fault === 'held' ? 'down' : fault;
      if (lasting === 'down' || lasting === 'not-yet')
        this.outages.set(name, { fault: lasting, until: this.now() + this.outageMs });
      this.carryOut(call, fault);
      return fault;
    }
    return undefined;
  }

  land(isDue: (each: Network['late'][number]) => boolean): void {
    const due = this.late.filter(isDue);
    this.late = this.late.filter((each) => !due.includes(each));
    for (const { call } of due) call.composite.apply(call);
  }

  private note({ composite, child, name, exchange }: OpenCall, text: string, isNoExcuse = false): void {
    composite.seen.fault ||= child?.given.required !== false;
    composite.seen.logFault ||= child === undefined;
    if (isNoExcuse) return;
    exchange.events.push(composite.say('engine', { type: 'fault', fault: `${name.replace(/^\S+ /, '')}: ${text}` }));
  }

  private faultsAt(call: OpenCall): readonly Fault[] {
    const { method, composite, child, value } = call;
    const isEmpty = composite.log === 'EMPTY';
    const isCas = method === 'log.cas';
    const isLog = isCas || method === 'log.read';
    const isVote = method === 'sink.prepare';
    /** No coordinator can notice a revocation while its CAS is on its way. */
    const isWriting = (each: Call) => each !== call && each.composite === composite && each.method === 'log.cas';
    const canRevoke = !composite.isRevoked && ![...this.open, ...this.late.map((each) => each.call)].some(isWriting);
    const only = (condition: boolean, ...faults: Fault[]) => (condition ? faults : []);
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

  private carryOut(call: OpenCall, fault: Fault | undefined): void {
    const { composite, child, method } = call;
    const { variant = 0, error } = composite.spec;
    const lost = error ?? (variant % 2 === 0 ? ERROR_CODES.noReply : ERROR_CODES.indefinite);
    const plainly = () => this.answer(call, composite.apply(call));
    call.exchange.isLost =
      fault === 'request-lost' || fault === 'lost-revoked' || fault === 'down' || fault === 'kill-before';
    if (fault === 'revoked' || fault === 'lost-revoked') composite.revoke();
    if (fault === 'late' || fault === 'kill-late') this.late.push({ call, overtaken: 1 });
    if (fault === 'reply-lost' || fault === 'deaf' || fault === 'kill-after' || fault === 'kill-long')
      composite.apply(call);
    if (fault === 'rival-finishes' || fault === 'rival-releases')
      composite.rival(fault === 'rival-releases' ? 'ABORT' : 'COMMIT', true);
    else if (fault?.startsWith('rival-') || fault?.endsWith('-unsaid'))
      composite.rival(fault.includes('abort') ? 'ABORT' : 'COMMIT', false);
    if (fault !== undefined && KILLS.includes(fault)) return;
    if (fault === 'held' || fault === 'at-deadline' || fault === 'slow') {
      const result = fault === 'held' ? undefined : composite.apply(call);
      call.until = fault === 'at-deadline' ? composite.given.deadlineAt : this.now() + this.outageMs;
      call.resume = result === undefined ? plainly : () => this.answer(call, result);
    } else if (fault === 'down') this.answer(call, ERROR_CODES.definite);
    else if (fault === 'no-value' || fault?.endsWith('-unsaid')) this.answer(call, ERROR_CODES.refusedWithoutValue);
    else if (fault === 'late' || fault === 'deaf' || fault?.includes('lost')) this.answer(call, lost);
    else if (fault === 'garbled') this.answer(call, lost, { outcome: 'refused', value: 'PENDING' });
    else if (fault === 'retired') {
      const result = composite.apply(call);
      this.answer(call, result, { ...result, value: 'RETIRED', retiredValue: result.value });
    } else if (fault === 'not-yet')
      this.answer(call, { decision: NOT_YET[method === 'sink.abort' ? 1 + (variant % 2) : variant % 4] });
    else if (fault === 'foreign-receipt' && child !== undefined) {
      const decision = method === 'sink.prepare' ? 'PREPARED' : 'EFFECTUATED';
      const receipt = { ...composite.receiptOf(child, decision), [FOREIGN[variant % 6] ?? '']: 'another' };
      this.answer(call, lost, { decision, receipt });
    } else plainly();
  }

  /** `meant`: the result, or the code of an error. `sent`: the result that stands for it on the wire. */
  answer(call: OpenCall, meant: Members | number, sent?: Members): void {
    const { method, composite, child, exchange } = call;
    const say = (body: ObservationBody, of?: PlayedChild) =>
      exchange.events.push(composite.say('coordinator', body, of));
    const heard = heardOf(meant, sent, composite.spec.variant);
    exchange.heard = { ...heard, at: this.now(), after: composite.history.calls.length };
    const { value, outcome, decision, reasonCode, current } = typeof meant === 'number' ? ({} as Members) : meant;
    if (method === 'log.read' || method === 'log.cas') {
      const failed = meant === ERROR_CODES.refusedWithoutValue ? 'refused_no_value' : 'unknown';
      const told = { outcome: (outcome ?? 'value') as 'won', value: value as Decision };
      say({
        type: 'log.answered',
        operation: method === 'log.cas' ? 'cas' : 'read',
        ...(value === undefined ? { outcome: failed } : told),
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

  isQuiet(composite: PlayedComposite): boolean {
    const isAbout = (call: Call) => call.composite === composite;
    return !this.open.some(isAbout) && !this.late.some(({ call }) => isAbout(call));
  }
}
