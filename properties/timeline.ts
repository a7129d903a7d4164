/**
 * Makes a timeline of the observations of one composite. Every engine and every recorded trace has observations, so one
 * function serves them all; an engine can add the states of its machines.
 */

import type { Role } from '../model/names.ts';
import { childOf, isAddedMessage, type Observation, type ObservationType } from '../model/observation.ts';
import { reasonInTrace } from './composite/reasons.ts';
import { callEndedBy, isNote, kindOf } from './event-kinds.ts';
import { formOf, isOfAll, traceWords } from './event-words.ts';
import { CompositeJudge } from './judge.ts';
import { halvesOf } from './other-half.ts';
import type { Judgement, Property } from './property.ts';
import { arrowOf, registrySteps } from './registry-steps.ts';
import type { RuleReason } from './results/reasons/index.ts';
import type { Timeline, TimelineChart, TimelineEvent } from './results/timeline.ts';
import { type PropertyVerdict, propertyVerdict } from './results/verdict.ts';
import { changesAt, type StatesAfter } from './state-changes.ts';
import { changesInWords } from './states-in-words.ts';

export interface TimelineOptions {
  readonly properties: readonly Property[];
  readonly judgement: Judgement;
  readonly clock: Timeline['clock'];
  /** The observations that show the violation together, the last one completes it. */
  readonly witnesses: readonly Observation[];
  /** If an engine knows them. Without machines, the states are those that the observations say. */
  readonly machines?: Machines;
  /** What an engine calls the step that begins with an observation, by `seq`. */
  readonly reasons?: ReadonlyMap<number, string>;
}

export interface Machines {
  readonly steps: readonly StatesAfter[];
  readonly chartOf: (party: string) => TimelineChart | undefined;
}

/** If one of these happens by itself, its words do not say why. */
const UNEXPLAINED: ReadonlySet<ObservationType> = new Set([
  'log.invoked',
  'log.effective',
  'decision.sent',
  'receipt',
  'moved',
]);

/** How a simulated protocol tells an event or a fault that its author has named. */
const HAPPENING = /^(.+): (?:coordinator|(?:notes of )?participant \d+)$/;

/** `trace` ends with the observation that completes a violation of `property`; only the act that it is about is shown. */
export function violationTimeline(
  trace: readonly Observation[],
  { property, ...options }: Omit<TimelineOptions, 'witnesses'> & { readonly property: Property | undefined },
): Timeline {
  const shown = trace.filter(({ composite }) => composite === trace.at(-1)?.composite);
  const timeline = timelineOf(shown, { ...options, witnesses: halvesOf(property, shown) });
  const events = timeline.events.map((event, place) => inContext(event, shown, place));
  const witnesses = timeline.witnesses.map((place) => (events[place]?.isImplied === true ? place + 1 : place));
  return { ...timeline, events, witnesses: [...new Set(witnesses)] };
}

/**
 * A write that wins and a release are two observations each, and one step for a reader. The read that a party acts on is a
 * step too: without it, a child would seem to post on its timer.
 */
function inContext(event: TimelineEvent, trace: readonly Observation[], place: number): TimelineEvent {
  const [before, own, next] = [trace[place - 1], trace[place], trace[place + 1]];
  if (isRelease(before, own)) return { ...event, text: 'RELEASES its reservation' };
  const isWinningWrite =
    own?.type === 'log.effective' &&
    next?.type === 'log.answered' &&
    next.outcome === 'won' &&
    next.value === own.value;
  if (isWinningWrite || isRelease(own, next)) return { ...event, isImplied: true };
  const isActedOn = next !== undefined && next.party === own?.party && FOLLOWS_A_READ.has(next.type);
  const isLearned = own?.type === 'log.answered' || own?.type === 'decision.received';
  if (!(isLearned && isActedOn) && !isWriteInFlight(trace, place)) return event;
  const { isDetail: _, ...step } = event;
  return step;
}

/** A write that the log records as the last event has no reply, so only its request tells when it was sent. */
function isWriteInFlight(trace: readonly Observation[], place: number): boolean {
  const [request, last] = [trace[place], trace.at(-1)];
  if (request?.type !== 'log.invoked' || last?.type !== 'log.effective' || request.value !== last.value) return false;
  return !trace.slice(place).some(({ type, party }) => type === 'log.answered' && party === request.party);
}

const FOLLOWS_A_READ: ReadonlySet<ObservationType> = new Set([
  'posting',
  'posted',
  'released',
  'cannot.post',
  'hold.left',
]);

const isRelease = (first: Observation | undefined, second: Observation | undefined): boolean =>
  first?.type === 'released' && second?.type === 'dropped' && first.party === second.party;

/** `trace`: the observations of one composite, in order. */
export function timelineOf(trace: readonly Observation[], options: TimelineOptions): Timeline {
  const { properties, judgement, clock, witnesses, machines, reasons } = options;
  const { parties, nameOf, log } = partiesOf(trace);
  const partyAt = (name: string): number => parties.findIndex((each) => each.name === name);
  const standings = machines === undefined ? changesInWords(trace, log) : changesAt(trace, machines.steps, nameOf);
  const chartsByParty = parties.map(({ name }) => machines?.chartOf(name));
  const charts = [...new Set(chartsByParty)].filter((each) => each !== undefined);
  const steps = new Set(registrySteps(trace));
  const words = traceWords(trace);
  const places = new Map(trace.map(({ seq }, place) => [seq, place]));
  const judge = new CompositeJudge(properties, judgement);
  const verdicts = new Map<number, PropertyVerdict>();
  const violatedFor: RuleReason[] = [];
  const events = trace.map((observation, place): TimelineEvent => {
    for (const rule of judge.observe(observation)) {
      const why = judge.reasonOf(rule) ?? reasonInTrace(rule, trace.slice(0, place + 1));
      if (why !== undefined) violatedFor.push({ rule, ...why });
    }
    const changed = judge.results().flatMap(({ tally }, property): readonly [number, PropertyVerdict][] => {
      const verdict = propertyVerdict(tally, 1);
      if ((verdicts.get(property) ?? 'not exercised') === verdict) return [];
      verdicts.set(property, verdict);
      return [[property, verdict]];
    });
    const form = formOf(observation);
    const { to } = arrowOf(observation);
    const cause = observation.cause === undefined ? undefined : places.get(observation.cause);
    const missedBy = observation.type === 'stepped' ? partyAt(observation.lostTo ?? '') : -1;
    const isAccess = observation.type === 'log.answered';
    const origin = cause === undefined ? undefined : trace[cause];
    const isReaction = origin !== undefined && nameOf(origin) !== nameOf(observation);
    const happensByItself = cause === undefined && UNEXPLAINED.has(observation.type);
    const stimulus = reasons?.get(observation.seq);
    const ownName = observation.type === 'moved' ? HAPPENING.exec(stimulus ?? '')?.[1] : undefined;
    const reason = ownName ?? (happensByItself ? stimulus : undefined);
    const states = [...(standings[place] ?? [])].flatMap(([name, state]): readonly [number, string][] =>
      partyAt(name) < 0 ? [] : [[partyAt(name), state]],
    );
    return {
      seq: observation.seq,
      at: clock === 'steps' ? place : observation.at,
      party: partyAt(nameOf(observation)),
      kind: kindOf(observation, { isReaction, next: trace[place + 1] }),
      text: `${words[place]}${reason === undefined ? '' : ` (${reason})`}`,
      ...(form === undefined ? {} : { form }),
      ...(cause === undefined ? {} : { cause }),
      ...(isAccess && to !== null && partyAt(to) >= 0 ? { with: partyAt(to) } : {}),
      ...(missedBy < 0 ? {} : { with: missedBy, isLost: true }),
      ...(isOfAll(observation) ? { isOfAll: true } : {}),
      ...(observation.type === 'released' ? { isClaim: true } : {}),
      ...callEndedBy(observation),
      ...(steps.has(place) || isNote(observation) || isAddedMessage(observation) ? {} : { isDetail: true }),
      ...(states.length === 0 ? {} : { states }),
      ...(changed.length === 0 ? {} : { verdicts: changed }),
    };
  });
  return {
    clock,
    parties: parties.map((party, place) => {
      const chart = chartsByParty[place] === undefined ? -1 : charts.indexOf(chartsByParty[place]);
      return { ...party, ...(chart < 0 ? {} : { chart }) };
    }),
    properties: properties.map(({ id }) => id),
    events,
    omitted: 0,
    witnesses: witnesses.flatMap(({ seq }) => places.get(seq) ?? []),
    charts,
    ...(violatedFor.length === 0 ? {} : { reasons: violatedFor }),
  };
}

interface Parties {
  readonly parties: readonly Pick<Timeline['parties'][number], 'name' | 'role'>[];
  /** The party that an observation is drawn at. */
  readonly nameOf: (observation: Observation) => string;
  readonly log: string;
}

/** From the one that asks to those that are asked; the log stands between them. */
const IN_ORDER: readonly Role[] = [
  'coordinator',
  'delegator',
  'log',
  'party',
  'child',
  'organization',
  'operator',
  'world',
];

function partiesOf(trace: readonly Observation[]): Parties {
  const begins = trace.find(({ role }) => role === 'coordinator' || role === 'delegator' || role === 'party');
  const { party: principal, role } = begins ?? { party: 'coordinator', role: 'coordinator' };
  const log = trace.find((each) => each.role === 'log')?.party ?? 'log';
  /** An engine's own lines are about the child that they name, or about the party that begins. */
  const nameOf = (observation: Observation): string =>
    observation.role === 'engine' ? (childOf(observation) ?? principal) : observation.party;
  const roles = new Map<string, Role>([[principal, role]]);
  for (const observation of trace) {
    if (observation.type === 'composite.issued')
      for (const { child } of observation.children) roles.set(child, 'child');
    if (observation.type.startsWith('log.')) roles.set(log, 'log');
    const name = nameOf(observation);
    if (!roles.has(name)) roles.set(name, observation.role === 'engine' ? 'child' : observation.role);
  }
  const parties = [...roles].map(([name, role]) => ({ name, role }));
  return { parties: parties.toSorted((a, b) => IN_ORDER.indexOf(a.role) - IN_ORDER.indexOf(b.role)), nameOf, log };
}
