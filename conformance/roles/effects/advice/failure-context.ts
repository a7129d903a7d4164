/** What each part of the program did that bears on one finding, and words for that. It says nothing that was not recorded. */
import { faultNamed } from '../../../search/faults.ts';
import { isRead, type Route, routeOf, type Spec } from '../file/spec.ts';
import { type CallEvent, type Change, callsIn, type Event, isWebhook, NO_REPLY, PROGRAM } from '../history/events.ts';
import { BACKGROUND, GIVEN, isOutsideRequests, type Lane, RECOVER } from '../history/lanes.ts';
import { hasFailed, hasWritten, isBookkeeping, isRolledBack, isWrite, responseText } from '../history/statements.ts';
import { timeOf } from '../history/time.ts';
import { touchesOneOf, wordsOfQuery } from '../history/writers.ts';
import type { Finding } from './finding.ts';

/** Of one lane, a cause tells so many calls. */
const MAX_CALLS = 3;
const CHANGE_WORDS = { held: 'was held', stands: 'took effect', gone: 'was undone' } as const;
const LANE_WORDS: Readonly<Record<string, string>> = {
  [PROGRAM]: 'the program',
  [BACKGROUND]: 'the program (outside any request)',
  [GIVEN]: 'a step of "given"',
  [RECOVER]: '"recover"',
};

/** How much a call tells about a finding. A cause names those that tell most. */
export const WEIGHT = {
  nothing: 0,
  otherRead: 1,
  otherWrite: 2,
  readOfHarmed: 3,
  relatedWrite: 4,
  notable: 5,
  decisive: 6,
} as const;

export const changeText = ({ effect, to, isPart }: Change): string =>
  `${effect} ${isPart ? 'was undone in part' : CHANGE_WORDS[to]}`;

export const isReading = ({ access, verb }: CallEvent): boolean => access?.kind === 'read' || isRead(verb);

/** It got a fault, or no success. */
export const isTroubled = (call: CallEvent): boolean => call.fault !== null || call.outcome !== 'ok' || hasFailed(call);

/** It is known which part of the program the lane's calls came from. */
export const isAttributed = ({ name }: Lane): boolean => name !== PROGRAM;

export class FailureContext {
  readonly finding: Finding;
  readonly spec: Spec;
  readonly events: readonly Event[];
  readonly lanes: readonly Lane[];
  /** The program's calls, without statements such as `BEGIN`. */
  readonly calls: readonly CallEvent[];
  /** The calls that have changed what is harmed: the effect at its provider, or a table that its query reads. */
  readonly writes: readonly CallEvent[];
  /** The events that were put into words. A report must show them. */
  readonly mentioned = new Set<Event>();
  /** The routes of the harmed effect at its provider. */
  readonly routes: readonly Route[];
  private readonly laneByCall: ReadonlyMap<CallEvent, Lane>;
  /** The words of the harmed record's query. */
  private readonly queryWords: ReadonlySet<string>;

  constructor(finding: Finding, events: readonly Event[], laneByCall: ReadonlyMap<CallEvent, Lane>, spec: Spec) {
    const harmed = [...spec.books, ...spec.always, ...spec.effects].filter(({ name }) => name === finding.effect);
    const queries = harmed.map((each) => routeOf(each, 'list')?.sql ?? routeOf(each, 'list')?.run);
    this.finding = finding;
    this.spec = spec;
    this.events = events;
    this.laneByCall = laneByCall;
    this.routes = harmed.flatMap(({ at, routes }) => (at === undefined ? [] : routes));
    this.lanes = [...new Set(callsIn(events).map((call) => this.laneOf(call)))];
    this.calls = callsIn(events).filter((call) => call.from === PROGRAM && !isBookkeeping(call));
    this.queryWords = wordsOfQuery(queries.join(' '));
    const changesProvider = ({ changes }: CallEvent) => changes.some(({ effect }) => effect === finding.effect);
    const changesRecord = (call: CallEvent) => this.touchesHarmed(call) && hasWritten(call, events);
    this.writes = this.calls.filter(finding.isAtProvider ? changesProvider : changesRecord);
  }

  get isDouble(): boolean {
    return ['SAGA-DOUBLE', 'EFFECT-HINT'].includes(this.finding.rule);
  }

  get isMissing(): boolean {
    return ['SAGA-SUCCESS', 'EFFECT-ACK', 'EFFECT-BOOKS'].includes(this.finding.rule);
  }

  laneOf(call: CallEvent): Lane {
    return this.laneByCall.get(call) ?? { name: PROGRAM, calls: [] };
  }

  /** The statement names a table of the harmed record. */
  touchesHarmed(call: CallEvent): boolean {
    return touchesOneOf(this.queryWords, call);
  }

  /** An update that sets no column which the harmed record's query names. */
  setsOnlyOtherColumns({ label }: CallEvent): boolean {
    const assignments = /^update .*? set (.*?) where /.exec(label.toLowerCase())?.[1];
    const columns = assignments?.match(/\w+(?=["`]? ?=)/g);
    return columns?.every((column) => !this.queryWords.has(column)) === true;
  }

  /** The call is not known to be for another order than the harmed one. */
  mayBeForHarmedOrder({ subject }: CallEvent): boolean {
    return subject === '' || subject === (this.finding.subject ?? subject);
  }

  /** A call in the background, or in a step of `given`, that leads to nothing. A read may lead to the call after it. */
  isPoll(call: CallEvent): boolean {
    const lane = this.laneOf(call);
    const { name, calls } = lane;
    if (!isOutsideRequests(lane) && name !== GIVEN) return false;
    if (lane.isWorker && call.isRoutine !== true && this.touchesHarmed(call)) return false;
    const fromHere = calls.slice(calls.indexOf(call)).filter((each) => !isBookkeeping(each));
    return !fromHere.slice(0, isReading(call) ? 2 : 1).some((each) => isTroubled(each) || this.hasChanged(each));
  }

  hasChanged(call: CallEvent): boolean {
    return call.changes.length > 0 || hasWritten(call, this.events);
  }

  /** The statement from which on others see the write: the commit of its transaction, or the write itself. */
  commitOf(write: CallEvent): CallEvent {
    if (write.access?.isInTransaction !== true) return write;
    const isLaterCommit = (call: CallEvent) => call.access?.kind === 'commit' && timeOf(call) > timeOf(write);
    return this.laneOf(write).calls.find(isLaterCommit) ?? write;
  }

  weightOf(call: CallEvent): number {
    if (call.fault !== null || this.writes.includes(call)) return WEIGHT.decisive;
    if (isTroubled(call) || call.changes.length > 0 || call.isPage || call.isReplay) return WEIGHT.notable;
    if (isWrite(call)) {
      const isRetry = this.calls.some(({ label, fault }) => fault !== null && label === call.label);
      const isNamedLikeHarmed = call.access?.tables.some((table) => table.includes(this.finding.effect ?? table));
      return isRetry || isNamedLikeHarmed || this.touchesHarmed(call) ? WEIGHT.relatedWrite : WEIGHT.otherWrite;
    }
    if (call.access?.kind === 'commit' || call.access?.kind === 'upkeep') return WEIGHT.nothing;
    return this.touchesHarmed(call) ? WEIGHT.readOfHarmed : WEIGHT.otherRead;
  }

  /** The lane as the subject of a sentence. */
  name({ name, request, isWorker }: Lane): string {
    if (isWorker) return `the ${name}`;
    if (request === undefined) return LANE_WORDS[name] ?? name;
    this.mentioned.add(request);
    if (isWebhook(request)) return `${name} ${request.eventType}`;
    const firstRequest = this.lanes.find((lane) => lane.request !== undefined)?.request;
    return firstRequest?.subject === request.subject ? name : `${name} (for another order)`;
  }

  quote(call: CallEvent): string {
    this.mentioned.add(call);
    return call.isStatement ? `"${call.label}"` : call.label;
  }

  /** A call with what became of it, as it follows a name: `sent POST /charges (charge took effect)`. After "had" it needs `run`. */
  describe(call: CallEvent, verbForStatement: 'ran' | 'run' = 'ran'): string {
    const isResponseWorthTelling = call.isStatement ? call.fault === null : call.outcome !== 'ok';
    const results = [
      ...call.changes.map(changeText),
      call.isReplay ? 'no new effect' : '',
      call.fault === null ? '' : faultNamed(call.fault).text,
      isResponseWorthTelling ? responseText(call) : '',
      isRolledBack(call, this.events) ? 'rolled back' : '',
    ].filter((part) => part !== '');
    const writingVerb = call.isStatement ? verbForStatement : 'sent';
    const verb = isReading(call) && call.outcome === 'ok' ? 'read' : writingVerb;
    return `${verb} ${this.quote(call)}${results.length === 0 ? '' : ` (${results.join('; ')})`}`;
  }

  /** The calls that tell most, in their order, and then the response to the request if that is given. */
  describeAll(calls: readonly CallEvent[], request?: CallEvent): string {
    const chosen = this.mostTelling(calls);
    const parts = calls.filter((call) => chosen.includes(call)).map((call) => this.describe(call));
    if (request !== undefined)
      parts.push(request.reply === NO_REPLY ? 'gave no answer' : (request.briefReply ?? request.reply));
    return parts.length < 3 ? parts.join(' and ') : `${parts.slice(0, -1).join(', ')}, and ${parts.at(-1)}`;
  }

  /** The heaviest calls, of equal ones the later, and the last read before them. */
  private mostTelling(calls: readonly CallEvent[]): readonly CallEvent[] {
    const identityOf = ({ label, reply, changes, fault }: CallEvent) =>
      `${label} ${reply} ${changes.map(({ id }) => id)} ${fault}`;
    const distinct = [...new Map(calls.map((call) => [identityOf(call), call])).values()];
    const hasMoreThanReads = distinct.some((call) => this.weightOf(call) > WEIGHT.otherRead);
    const heaviest = distinct
      .filter((call) => this.weightOf(call) >= (hasMoreThanReads ? WEIGHT.otherWrite : WEIGHT.otherRead))
      .toReversed()
      .toSorted((a, b) => this.weightOf(b) - this.weightOf(a))
      .slice(0, MAX_CALLS);
    const comesBeforeOne = (call: CallEvent) => heaviest.some((each) => calls.indexOf(call) < calls.indexOf(each));
    const read = distinct.findLast((call) => isReading(call) && comesBeforeOne(call));
    return read === undefined ? heaviest : [...heaviest, read];
  }
}
