/** The last change of a harmed record between two readings, and who was at work then. Of two parties it names none. */
import { MAX_EXCERPT } from '../../../../model/excerpt.ts';
import { type CallEvent, callsIn, changesIn, type Event, PROGRAM } from '../verdict/events.ts';
import { type Aside, closeOf, endOf, isTimePassing, jobIn, type Span, sentAt, timeOf } from '../verdict/lanes.ts';
import type { Scene } from './scene.ts';

export interface Sighting extends Span {
  /** In words, by order. An invariant has one value, under the empty name. */
  readonly values: ReadonlyMap<string, string>;
}

export interface Trace {
  readonly sightings: readonly Sighting[];
  /** Also those that a report leaves out. */
  readonly events: readonly Event[];
  readonly asides: readonly Aside[];
  /** The program is known to work outside its requests. */
  readonly hasWorker: boolean;
}

const ELSEWHERE = 'outside any request';

/** Requests, and the words for all else that was at work. */
function partiesIn({ from, to }: Span, { lanes }: Scene, { events, asides }: Trace): readonly (CallEvent | string)[] {
  const isHeld = (request: CallEvent) =>
    lanes
      .find((lane) => lane.request?.at === request.at)
      ?.calls.some((call) => sentAt(call) < from && to < timeOf(call) && to < endOf(request));
  const requests = callsIn(events).filter(
    (call) => call.to === PROGRAM && timeOf(call) < to && from < closeOf(call, events) && !isHeld(call),
  );
  const others = events
    .filter((event) => from < timeOf(event) && timeOf(event) < to)
    .flatMap((event) => {
      if (event.type === 'note' && event.kind === 'restart') return 'across the restart';
      return isTimePassing(event) || jobIn(event) !== undefined ? ELSEWHERE : [];
    });
  const steps = asides.filter((each) => each.kind !== 'query' && each.from < to && from < each.to);
  return [...requests, ...new Set([...others, ...steps.map(({ kind }) => `during "${kind}"`)])];
}

type Step = Span & Readonly<Record<'before' | 'after', string>>;

function stepsIn(sightings: readonly Sighting[], { harm: { subject = '' } }: Scene): readonly Step[] {
  const known = sightings.filter(({ values }) => values.has(subject));
  return known.flatMap(({ to, values }, index) => {
    const { from = 0, values: earlier = values } = known[index - 1] ?? {};
    const [before = '', after = ''] = [earlier.get(subject), values.get(subject)];
    return before === after ? [] : { before, after, from, to };
  });
}

function stepText({ before, after }: Step, { harm }: Scene): string {
  const went = `went from ${before} to ${after}`;
  return `In a replay, ${harm.isAtProvider ? 'the record of ' : ''}${harm.effect} last ${went.length > MAX_EXCERPT ? 'changed' : went}`;
}

/** The one write, or the commit of several, at which a record in a database became wrong. None if a later step may be to blame. */
export function harmfulWrite(
  scene: Scene,
  sightings: readonly Sighting[],
): { seen: string; call: CallEvent } | undefined {
  const { harm, writes, events } = scene;
  const last = stepsIn(sightings, scene).at(-1);
  if (last === undefined) return undefined;
  const since = writes.filter((each) => last.from < endOf(scene.commitOf(each)));
  const own = since.filter((each) => timeOf(scene.commitOf(each)) < last.to);
  const [commit, other] = new Set(own.map((each) => scene.commitOf(each)));
  const [before = 0, after = 0] = [last.before, last.after].map(Number.parseFloat);
  const isFinal =
    own.length === since.length &&
    !events.some(
      (each) => timeOf(each) > last.to && (changesIn(each).length > 0 || (each.type === 'call' && each.to === PROGRAM)),
    );
  const isWrong: Partial<Record<typeof harm.rule, boolean>> = {
    'SAGA-DOUBLE': after > Math.max(1, before),
    'SAGA-LEAK': isFinal && after > before,
    'EFFECT-ACK': isFinal && after < before,
    'EFFECT-BOOKS': isFinal && after !== before,
    'EFFECT-INVARIANT': last.after === 'broken' ? own.length === since.length : isFinal,
  };
  if (!commit || other || !isWrong[harm.rule]) return undefined;
  const seen = `${stepText(last, scene)} when ${scene.name(scene.laneOf(commit))} ${scene.deeds(own)}`;
  return { seen, call: (own.length === 1 && own[0]) || commit };
}

/** A sentence; undefined if the record was not seen to change after `since`. */
export function lastChange(scene: Scene, trace: Trace, since: number): string | undefined {
  const changes = stepsIn(trace.sightings, scene).map((step) => ({ ...step, parties: partiesIn(step, scene, trace) }));
  const last = changes.at(-1);
  if (last === undefined || last.to < since) return undefined;
  const seen = stepText(last, scene);
  const [party = ELSEWHERE, other] = last.parties;
  const hasWorker =
    trace.hasWorker ||
    changes.some(({ parties }) => parties.length === 0) ||
    callsIn(trace.events).some((call) => call.status === 202 && endOf(call) < last.from);
  if (other !== undefined || (hasWorker && party !== ELSEWHERE)) return `${seen}; who did that was not seen`;
  if (typeof party === 'string') return `${seen} ${party}`;
  const lane = scene.lanes.find(({ request }) => request?.at === party.at);
  if (lane === undefined) return `${seen} during ${party.label}`;
  const told = lane.calls.findLast((call) => sentAt(call) < last.from);
  const next = lane.calls.find((call) => sentAt(call) > last.from);
  const isBefore = next !== undefined && last.to < timeOf(next);
  const place = told ? `, after it ${scene.deed(told)}` : isBefore ? `, before ${scene.call(next)}` : '';
  return `${seen} during ${scene.name(lane)}${place}`;
}
