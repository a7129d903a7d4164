/** What each party of a run did that bears on one harm, and that in words. It says nothing that was not recorded. */
import { faultNamed } from '../../../search/faults.ts';
import { isRead, type Route, routeOf, type Spec } from '../file/spec.ts';
import type { Harm } from '../rules/index.ts';
import { answerTo, hasFailed, hasWritten, isBookkeeping, isRolledBack, isWrite } from '../verdict/accesses.ts';
import { type CallEvent, type Change, callsIn, type Event, isDelivery, NO_REPLY, PROGRAM } from '../verdict/events.ts';
import { BACKGROUND, GIVEN, type Lane, timeOf } from '../verdict/lanes.ts';

/** Of one party, a cause tells so many calls. */
const MAX_CALLS = 3;
const BECAME = { held: 'was held', stands: 'took effect', gone: 'was undone' } as const;
const NAMES: Readonly<Record<string, string>> = {
  [PROGRAM]: 'the program',
  [BACKGROUND]: 'the program (outside any request)',
  [GIVEN]: 'a step of "given"',
  recover: '"recover"',
};

export const becameOf = ({ effect, to, isPart }: Change): string =>
  `${effect} ${isPart ? 'was undone in part' : BECAME[to]}`;
export const isReading = ({ access, verb }: CallEvent): boolean => access?.kind === 'read' || isRead(verb);
export const isTroubled = (call: CallEvent): boolean => call.fault !== null || call.heard !== 'ok' || hasFailed(call);

export class Scene {
  readonly harm: Harm;
  readonly events: readonly Event[];
  readonly lanes: readonly Lane[];
  /** The program's calls, without bookkeeping. */
  readonly calls: readonly CallEvent[];
  /** Those that have changed what is harmed: the effect at its provider, or a table that its query reads. */
  readonly writes: readonly CallEvent[];
  /** The events that were put into words. */
  readonly grounds = new Set<Event>();
  /** Those of the harmed effect at its provider. */
  readonly routes: readonly Route[];
  private readonly owners: ReadonlyMap<CallEvent, Lane>;
  private readonly words: ReadonlySet<string>;

  constructor(harm: Harm, events: readonly Event[], owners: ReadonlyMap<CallEvent, Lane>, spec: Spec) {
    const named = [...spec.books, ...spec.always, ...spec.effects].filter(({ name }) => name === harm.effect);
    const queries = named.map((each) => routeOf(each, 'list')?.sql ?? routeOf(each, 'list')?.run);
    this.routes = named.flatMap(({ at, routes }) => (at === undefined ? [] : routes));
    this.harm = harm;
    this.events = events;
    this.owners = owners;
    this.lanes = [...new Set(callsIn(events).map((call) => this.laneOf(call)))];
    this.calls = callsIn(events).filter((call) => call.from === PROGRAM && !isBookkeeping(call));
    this.words = new Set(queries.join(' ').toLowerCase().match(/\w+/g));
    this.writes = this.calls.filter((call) =>
      harm.isAtProvider
        ? call.changes.some(({ effect }) => effect === harm.effect)
        : this.isOnHarmed(call) && hasWritten(call, events),
    );
  }

  laneOf(call: CallEvent): Lane {
    return this.owners.get(call) ?? { name: PROGRAM, calls: [] };
  }

  isOnHarmed({ access }: CallEvent): boolean {
    return access?.tables.some((table) => this.words.has(table.replace(/:.*/, ''))) === true;
  }

  /** An update that sets no column which the harmed record's query names. */
  isBesideHarmed({ label }: CallEvent): boolean {
    const columns = /^update .*? set (.*?) where /.exec(label.toLowerCase())?.[1]?.match(/\w+(?=["`]? ?=)/g);
    return columns?.every((column) => !this.words.has(column)) === true;
  }

  /** A look in the background, or in a step of `given`, that leads to nothing. */
  isPoll(call: CallEvent): boolean {
    const { name, calls } = this.laneOf(call);
    if (name !== BACKGROUND && name !== GIVEN) return false;
    const next = calls
      .slice(calls.indexOf(call))
      .filter((each) => !isBookkeeping(each))
      .slice(0, isReading(call) ? 2 : 1);
    return !next.some((each) => isTroubled(each) || this.hasChanged(each));
  }

  hasChanged(call: CallEvent): boolean {
    return call.changes.length > 0 || hasWritten(call, this.events);
  }

  /** Others see a write when its transaction ends. */
  commitOf(write: CallEvent): CallEvent {
    const isEnd = (each: CallEvent) => each.access?.kind === 'commit' && timeOf(each) > timeOf(write);
    return (write.access?.isInTransaction && this.laneOf(write).calls.find(isEnd)) || write;
  }

  /** The call is not known to be for another order than the harmed one. */
  isForHarmed({ subject }: CallEvent): boolean {
    return subject === '' || subject === (this.harm.subject ?? subject);
  }

  name({ name, request }: Lane): string {
    if (request === undefined) return NAMES[name] ?? name;
    this.grounds.add(request);
    if (isDelivery(request)) return request.label.replace('webhook', name);
    const first = this.lanes.find((lane) => lane.request !== undefined)?.request;
    return first?.subject === request.subject ? name : `${name} (for another order)`;
  }

  call(call: CallEvent): string {
    this.grounds.add(call);
    return call.isStatement ? `"${call.label}"` : call.label;
  }

  /** A call with what became of it, as it follows a name. */
  deed(call: CallEvent): string {
    const struck = call.fault === null ? '' : faultNamed(call.fault).text;
    const answer = call.isStatement && call.fault !== null ? '' : answerTo(call);
    const fate = [
      ...call.changes.map(becameOf),
      call.isReplay ? 'no new effect' : '',
      struck,
      call.isStatement || call.heard !== 'ok' ? answer : '',
      isRolledBack(call, this.events) ? 'rolled back' : '',
    ].filter((part) => part !== '');
    const verb = isReading(call) && call.heard === 'ok' ? 'read' : call.isStatement ? 'ran' : 'sent';
    return `${verb} ${this.call(call)}${fate.length === 0 ? '' : ` (${fate.join('; ')})`}`;
  }

  /** The calls that say most, in their order, and the answer if `request` is given. */
  deeds(calls: readonly CallEvent[], request?: CallEvent): string {
    const once = [
      ...new Map(
        calls.map((call) => [`${call.label} ${call.reply} ${call.changes.map(({ id }) => id)} ${call.fault}`, call]),
      ).values(),
    ];
    const least = once.some((call) => this.weightOf(call) > 1) ? 2 : 1;
    const told = once
      .filter((call) => this.weightOf(call) >= least)
      .reverse()
      .toSorted((a, b) => this.weightOf(b) - this.weightOf(a))
      .slice(0, MAX_CALLS);
    const read = once.findLast(
      (call) => isReading(call) && told.some((each) => calls.indexOf(call) < calls.indexOf(each)),
    );
    const parts = calls.filter((call) => told.includes(call) || call === read).map((call) => this.deed(call));
    if (request !== undefined)
      parts.push(
        request.reply === NO_REPLY
          ? 'gave no answer'
          : `${/^answered (?:\d+|ok|with an error)/.exec(request.reply) ?? request.reply}`,
      );
    return parts.length < 3 ? parts.join(' and ') : `${parts.slice(0, -1).join(', ')}, and ${parts.at(-1)}`;
  }

  weightOf(call: CallEvent): number {
    if (call.fault !== null || this.writes.includes(call)) return 6;
    if (isTroubled(call) || call.changes.length > 0 || call.isPage || call.isReplay) return 5;
    const isRetry = this.calls.some(({ label, fault }) => fault !== null && label === call.label);
    const isNamesake = call.access?.tables.some((table) => table.includes(this.harm.effect ?? table));
    if (isWrite(call)) return isRetry || isNamesake || this.isOnHarmed(call) ? 4 : 2;
    if (call.access?.kind === 'commit' || call.access?.kind === 'upkeep') return 0;
    return this.isOnHarmed(call) ? 3 : 1;
  }
}
