/**
 * A `FailureContext` is a failing run as seen from one finding. The patterns in `races.ts` and `sequences.ts` ask it which calls
 * matter, and have it put them into words. It says nothing that was not recorded. Two terms recur:
 * - An *origin* is one part of the program, such as the handler of one request (`history/origins.ts`).
 * - The *affected record* is the book, list or invariant that the finding is about. A statement touches it if it names a table
 *   that occurs in the record's query.
 *
 * A call has an `exchange` if it is a burst of bytes in an unknown protocol: `order` if the program sends an order's id, and `push` if the server sends one
 * unasked. A call `isRoutine` if the program also sends it while idle.
 */

import { isRead, type RouteSpec, routeOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import {
  type CallEvent,
  callsIn,
  type EffectChange,
  type Event,
  NO_REPLY,
  PROGRAM,
} from '../../../conformance/harness/events/events.ts';
import { faultNamed } from '../../../conformance/harness/search/faults.ts';
import { isCallByProgram, isWebhook } from '../history/calls.ts';
import { BACKGROUND_ORIGIN, type CallOrigin, GIVEN, isOutsideRequests, RECOVER } from '../history/origins.ts';
import {
  differsOnlyInStateFromAnother,
  hasFailed,
  hasWritten,
  isRolledBack,
  isWrite,
  onlyManagesConnection,
  quotedWithStates,
  responseText,
} from '../history/statements.ts';
import { timeOf } from '../history/time.ts';
import { touchesOneOf, wordsOfQuery } from '../history/writers.ts';
import type { Finding } from './finding.ts';

/** A cause names at most this many calls of one origin at a time, and one read before them. */
const MAX_CALLS = 3;
const CHANGE_WORDS = { held: 'was held', stands: 'took effect', gone: 'was undone' } as const;
const ORIGIN_WORDS: Readonly<Record<string, string>> = {
  [PROGRAM]: 'the program',
  [BACKGROUND_ORIGIN]: 'the program (outside any request)',
  [GIVEN]: 'a step of "given"',
  [RECOVER]: '"recover"',
};

/** How relevant a call is to a finding. A cause names the calls with the greatest weight. */
export const RELEVANCE = {
  nothing: 0,
  otherRead: 1,
  otherWrite: 2,
  readOfAffectedRecord: 3,
  /** A write to the affected record or to a table named like it, or the retry of a write that got a fault. */
  relatedWrite: 4,
  /** The call failed, changed some effect, showed a payment page, or got a stored response. */
  notable: 5,
  /** The call got a fault, or changed what the finding is about. */
  decisive: 6,
} as const;

export const changeText = ({ effect, to, isPart, isRest }: EffectChange): string =>
  `${isRest ? 'the rest of ' : ''}${effect} ${isPart ? 'was undone in part' : CHANGE_WORDS[to]}`;

/** Says what the call's fault did, as a clause. `sort` is the kind of a message between services or at a broker, and `exchange` that of one at a raw port. */
export function faultText({ fault, isStatement, exchange, sort, from, to, receiver }: CallEvent): string {
  if (fault === null) return '';
  if (sort !== undefined && fault === 'restart') return `${receiver ?? to} was restarted`;
  if (sort === 'deliver') return fault === 'kill-before' ? `${from} was killed before it arrived` : 'it was lost';
  if (sort === 'publish' && fault === 'kill-after') return `${from} was killed once ${to} had the message`;
  if (sort === 'publish' && fault === 'reply-lost') return `the connection broke once ${to} had the message`;
  if (sort === 'ack') return 'it was lost';
  if (isStatement === true && fault === 'error-before') return 'the server gave an error, as at a failover';
  if (exchange === 'push') return 'it was lost, and the connection broke';
  return faultNamed(fault).text;
}

export const isReading = ({ access, verb }: CallEvent): boolean => access?.kind === 'read' || isRead(verb);

/** Whether the call got a fault, or did not succeed. */
export const isFaultedOrFailed = (call: CallEvent): boolean =>
  call.fault !== null || call.outcome !== 'ok' || hasFailed(call);

/** Whether it is known which part of the program the calls came from. The origin `program` stands for "not known". */
export const isKnownOrigin = ({ name }: CallOrigin): boolean => name !== PROGRAM;

export class FailureContext {
  readonly finding: Finding;
  readonly spec: Spec;
  readonly events: readonly Event[];
  readonly origins: readonly CallOrigin[];
  /** The program's calls, without statements such as `BEGIN`. */
  readonly calls: readonly CallEvent[];
  /** The calls that have changed what the finding is about: the effect at its provider, or else the affected record. */
  readonly affectingWrites: readonly CallEvent[];
  /** The events that a report must show because the cause mentions them. `name`, `quote` and `describe` add to it. */
  readonly eventsToShow = new Set<Event>();
  /** The routes of the finding's effect at its provider. */
  readonly routes: readonly RouteSpec[];
  /** The affected record was last seen to change after the event of this time. It is -Infinity if no change was seen. */
  readonly recordChangedAfter: number;
  private readonly originByCall: ReadonlyMap<CallEvent, CallOrigin>;
  /** The words of the affected record's query. */
  private readonly queryWords: ReadonlySet<string>;

  constructor(
    finding: Finding,
    events: readonly Event[],
    originByCall: ReadonlyMap<CallEvent, CallOrigin>,
    spec: Spec,
    recordChangedAfter: number,
  ) {
    this.recordChangedAfter = recordChangedAfter;
    const affected = [...spec.books, ...spec.always, ...spec.effects].filter(({ name }) => name === finding.effect);
    const queries = affected.map((each) => routeOf(each, 'list')?.sql ?? routeOf(each, 'list')?.run);
    this.finding = finding;
    this.spec = spec;
    this.events = events;
    this.originByCall = originByCall;
    this.routes = affected.flatMap(({ at, routes }) => (at === undefined ? [] : routes));
    this.origins = [...new Set(callsIn(events).map((call) => this.originOf(call)))];
    this.calls = callsIn(events).filter((call) => isCallByProgram(call) && !onlyManagesConnection(call));
    this.queryWords = wordsOfQuery(queries.join(' '));
    const changesProvider = ({ changes }: CallEvent) => changes.some(({ effect }) => effect === finding.effect);
    const changesRecord = (call: CallEvent) => this.touchesAffectedRecord(call) && hasWritten(call, events);
    this.affectingWrites = this.calls.filter(finding.isAtProvider ? changesProvider : changesRecord);
  }

  get isDuplicatedEffect(): boolean {
    return ['SAGA-DOUBLE', 'EFFECT-HINT'].includes(this.finding.rule);
  }

  get isMissingEffect(): boolean {
    return ['SAGA-SUCCESS', 'EFFECT-ACK', 'EFFECT-BOOKS'].includes(this.finding.rule);
  }

  originOf(call: CallEvent): CallOrigin {
    return this.originByCall.get(call) ?? { name: PROGRAM, calls: [] };
  }

  touchesAffectedRecord(call: CallEvent): boolean {
    return touchesOneOf(this.queryWords, call);
  }

  /** Whether the statement is an UPDATE that sets no column which the affected record's query names. */
  setsOnlyOtherColumns({ label }: CallEvent): boolean {
    const assignments = /^update .*? set (.*?) where /.exec(label.toLowerCase())?.[1];
    const columns = assignments?.match(/\w+(?=["`]? ?=)/g);
    return columns?.every((column) => !this.queryWords.has(column)) === true;
  }

  /** False only if the call and the finding each name an order, and these differ. */
  mayBeForAffectedOrder({ subject }: CallEvent): boolean {
    return subject === '' || this.finding.subject === undefined || subject === this.finding.subject;
  }

  /** Whether this is a call of a worker, a background task or a step of `given` that neither fails nor changes anything. A cause leaves such a call out. */
  isIdleBackgroundCall(call: CallEvent): boolean {
    const origin = this.originOf(call);
    if (!isOutsideRequests(origin) && origin.name !== GIVEN) return false;
    const isJobAtAffectedRecord = origin.isWorker && call.isRoutine !== true && this.touchesAffectedRecord(call);
    if (isJobAtAffectedRecord || call.exchange === 'order') return false;
    const fromHere = origin.calls.slice(origin.calls.indexOf(call)).filter((each) => !onlyManagesConnection(each));
    /** A read is no poll if the call after it does something, since it may have found the work for that call. */
    const withNextCall = fromHere.slice(0, isReading(call) ? 2 : 1);
    return !withNextCall.some((each) => isFaultedOrFailed(each) || this.changedAnything(each));
  }

  changedAnything(call: CallEvent): boolean {
    return call.changes.length > 0 || hasWritten(call, this.events);
  }

  /** Returns the statement that makes the write visible to others: the commit of its transaction, or else the write itself. */
  commitOf(write: CallEvent): CallEvent {
    if (write.access?.isInTransaction !== true) return write;
    const isLaterCommit = (call: CallEvent) => call.access?.kind === 'commit' && timeOf(call) > timeOf(write);
    return this.originOf(write).calls.find(isLaterCommit) ?? write;
  }

  relevanceOf(call: CallEvent): number {
    if (call.fault !== null || this.affectingWrites.includes(call)) return RELEVANCE.decisive;
    if (isFaultedOrFailed(call) || call.changes.length > 0 || call.isPage || call.isReplay) return RELEVANCE.notable;
    if (isWrite(call) || call.exchange === 'order') {
      const isRetry = this.calls.some(({ label, fault }) => fault !== null && label === call.label);
      const isNamedLikeRecord = call.access?.tables.some((table) => table.includes(this.finding.effect ?? table));
      const isRelated = isRetry || isNamedLikeRecord || this.touchesAffectedRecord(call);
      return isRelated ? RELEVANCE.relatedWrite : RELEVANCE.otherWrite;
    }
    if (call.access?.kind === 'commit' || call.access?.kind === 'upkeep') return RELEVANCE.nothing;
    return this.touchesAffectedRecord(call) ? RELEVANCE.readOfAffectedRecord : RELEVANCE.otherRead;
  }

  /** Names the origin as the subject of a sentence: "pay#2", "the worker", "pay (for another order)". */
  name({ name, request, isWorker }: CallOrigin): string {
    if (isWorker) return `the ${name}`;
    if (request === undefined) return ORIGIN_WORDS[name] ?? name;
    this.eventsToShow.add(request);
    if (isWebhook(request)) return `${name} ${request.eventType}`;
    const firstRequest = this.origins.find((origin) => origin.request !== undefined)?.request;
    return firstRequest?.subject === request.subject ? name : `${name} (for another order)`;
  }

  quote(call: CallEvent): string {
    this.eventsToShow.add(call);
    if (differsOnlyInStateFromAnother(call, this.events)) return quotedWithStates(call);
    return call.isStatement ? `"${call.label}"` : call.label;
  }

  /**
   * Describes a call and what became of it, to follow the name of its origin: `sent POST /charges (charge took effect)`. For a statement the text begins with
   * "ran", or with "run" for a sentence with "had".
   */
  describe(call: CallEvent, verbForStatement: 'ran' | 'run' = 'ran'): string {
    const isResponseWorthTelling = call.isStatement ? call.fault === null : call.outcome !== 'ok';
    const results = [
      ...call.changes.map(changeText),
      call.isReplay ? 'no new effect' : '',
      faultText(call),
      isResponseWorthTelling ? responseText(call) : '',
      isRolledBack(call, this.events) ? 'rolled back' : '',
    ].filter((part) => part !== '');
    const writingVerb = call.isStatement ? verbForStatement : 'sent';
    const ownVerb = call.exchange === 'push' ? 'was sent' : writingVerb;
    const verb = isReading(call) && call.outcome === 'ok' ? 'read' : ownVerb;
    return `${verb} ${this.quote(call)}${results.length === 0 ? '' : ` (${results.join('; ')})`}`;
  }

  /** Describes the most relevant of the calls, in their order. If `request` is given, the list ends with the response to it. */
  describeAll(calls: readonly CallEvent[], request?: CallEvent): string {
    const chosen = this.mostRelevant(calls);
    const parts = calls.filter((call) => chosen.includes(call)).map((call) => this.describe(call));
    if (request !== undefined)
      parts.push(request.reply === NO_REPLY ? 'gave no answer' : (request.briefReply ?? request.reply));
    return parts.length < 3 ? parts.join(' and ') : `${parts.slice(0, -1).join(', ')}, and ${parts.at(-1)}`;
  }

  /** Returns the calls with the greatest weight, and the last read that one of them may have relied on. */
  private mostRelevant(calls: readonly CallEvent[]): readonly CallEvent[] {
    const identityOf = ({ label, states, reply, changes, fault }: CallEvent) =>
      `${label} ${states} ${reply} ${changes.map(({ id }) => id)} ${fault}`;
    const distinct = [...new Map(calls.map((call) => [identityOf(call), call])).values()];
    /** Unrelated reads are named only if there is nothing else. */
    const hasMoreThanReads = distinct.some((call) => this.relevanceOf(call) > RELEVANCE.otherRead);
    const leastWeight = hasMoreThanReads ? RELEVANCE.otherWrite : RELEVANCE.otherRead;
    /** The sort is stable, so of two calls with equal weight the later one wins. */
    const latestFirst = distinct.filter((call) => this.relevanceOf(call) >= leastWeight).toReversed();
    const heaviest = latestFirst.toSorted((a, b) => this.relevanceOf(b) - this.relevanceOf(a)).slice(0, MAX_CALLS);
    const precedesChosenCall = (call: CallEvent) => heaviest.some((each) => calls.indexOf(call) < calls.indexOf(each));
    const read = distinct.findLast((call) => isReading(call) && precedesChosenCall(call));
    return read === undefined ? heaviest : [...heaviest, read];
  }
}
