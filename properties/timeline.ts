/**
 * Makes the timeline of one composite from its observations. A timeline is what a report draws as a sequence diagram:
 * the parties, one event for each observation, and how states and verdicts change on the way. `results/timeline.ts`
 * describes each field. Every engine and every recorded trace has observations, so one function serves them all.
 */

import { isAddedMessage, type Observation, type ObservationType } from '../model/observation.ts';
import { diagnoseViolationFromTrace } from './composite/reasons.ts';
import { observationsOfViolation } from './counterpart.ts';
import { arrowFieldsOfEndedCall, isHarnessNote, timelineKindOf } from './event-kinds.ts';
import { isAboutEntireRun, phrasesOfTrace, stepFormOf } from './event-words.ts';
import { CompositeJudge } from './judge.ts';
import type { MonitorSettings, Property } from './property.ts';
import { arrowOf, registrySteps } from './registry-steps.ts';
import type { RuleReason } from './results/reasons/index.ts';
import type { Timeline, TimelineChart, TimelineEvent } from './results/timeline.ts';
import { type PropertyVerdict, propertyVerdict } from './results/verdict.ts';
import { type StatesAfter, stateChangesFromMachines } from './state-changes.ts';
import { stateChangesFromObservations } from './states-in-words.ts';
import { partiesOf } from './timeline-parties.ts';

export interface TimelineOptions {
  readonly properties: readonly Property[];
  /** These settings tell the monitors who has written the trace, and which reading of the protocol applies. */
  readonly judgement: MonitorSettings;
  readonly clock: Timeline['clock'];
  /** The diagram marks these observations, because they show the violation together. The last one completes the violation. */
  readonly witnesses: readonly Observation[];
  /** An engine passes the parties' state machines here. Without them, the states are derived from the observations. */
  readonly machines?: Machines;
  /** This maps the `seq` of an observation to what has triggered the step that begins there, in the engine's words. */
  readonly reasons?: ReadonlyMap<number, string>;
}

export interface Machines {
  readonly steps: readonly StatesAfter[];
  readonly chartOf: (party: string) => TimelineChart | undefined;
}

/** `trace` has the observations of one composite, in order. */
export function timelineOf(trace: readonly Observation[], options: TimelineOptions): Timeline {
  const { properties, clock, witnesses, machines, reasons: triggers } = options;
  const { parties, nameOf, log } = partiesOf(trace);
  /** Returns the index of a party, or -1. */
  const partyAt = (name: string): number => parties.findIndex((each) => each.name === name);
  const newStates =
    machines === undefined
      ? stateChangesFromObservations(trace, log)
      : stateChangesFromMachines(trace, machines.steps, nameOf);
  const { newVerdicts, violationReasons } = judgeTrace(trace, options);
  const chartsByParty = parties.map(({ name }) => machines?.chartOf(name));
  const charts = [...new Set(chartsByParty)].filter((each) => each !== undefined);
  const steps = new Set(registrySteps(trace));
  const words = phrasesOfTrace(trace);
  const places = new Map(trace.map(({ seq }, place) => [seq, place]));

  const events = trace.map((observation, place): TimelineEvent => {
    /**
     * A form says that the party does not act here. Either an event such as a timer happens at the party, or the
     * party suffers a fault.
     */
    const form = stepFormOf(observation);
    const cause = observation.cause === undefined ? undefined : places.get(observation.cause);
    const origin = cause === undefined ? undefined : trace[cause];
    const isReaction = origin !== undefined && nameOf(origin) !== nameOf(observation);
    const triggerNote = triggerNoteOf(observation, triggers?.get(observation.seq), { hasCause: cause !== undefined });
    /** A short printout has only the registry steps (each party's reaction to one event), the harness's notes, and messages that a draft adds. */
    const entersHold = observation.type === 'held';
    const isDetail = !steps.has(place) && !entersHold && !isHarnessNote(observation) && !isAddedMessage(observation);
    const states = [...(newStates[place] ?? [])].flatMap(([name, state]): readonly [number, string][] =>
      partyAt(name) < 0 ? [] : [[partyAt(name), state]],
    );
    const verdicts = newVerdicts[place] ?? [];
    return {
      seq: observation.seq,
      at: clock === 'steps' ? place : observation.at,
      party: partyAt(nameOf(observation)),
      kind: timelineKindOf(observation, { isReaction, next: trace[place + 1] }),
      text: `${words[place]}${triggerNote === undefined ? '' : ` (${triggerNote})`}`,
      ...(form === undefined ? {} : { form }),
      ...(cause === undefined ? {} : { cause }),
      ...otherPartyOf(observation, partyAt),
      /** Some observations, such as the end of the run, are about no single party. */
      ...(isAboutEntireRun(observation) ? { isOfAll: true } : {}),
      /** `released` is only what the child says. The real effect is `dropped`. */
      ...(observation.type === 'released' ? { isClaim: true } : {}),
      /** If the observation is the result of a call, this adds what was read, written or done, for the call's arrow. */
      ...arrowFieldsOfEndedCall(observation),
      ...(isDetail ? { isDetail: true } : {}),
      ...(states.length === 0 ? {} : { states }),
      ...(verdicts.length === 0 ? {} : { verdicts }),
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
    ...(violationReasons.length === 0 ? {} : { reasons: violationReasons }),
  };
}

type VerdictChange = readonly [property: number, verdict: PropertyVerdict];

/** In a single trace, a property counts as held once it has been exercised this often. */
const MINIMUM_EXERCISED = 1;

/** Runs the monitors, and returns the verdicts that change at each observation and the reason for each violation. */
function judgeTrace(trace: readonly Observation[], { properties, judgement }: TimelineOptions) {
  const judge = new CompositeJudge(properties, judgement);
  const latest = new Map<number, PropertyVerdict>();
  const violationReasons: RuleReason[] = [];
  const newVerdicts = trace.map((observation, place) => {
    for (const rule of judge.observe(observation)) {
      const why = judge.reasonOf(rule) ?? diagnoseViolationFromTrace(rule, trace.slice(0, place + 1));
      if (why !== undefined) violationReasons.push({ rule, ...why });
    }
    return judge.results().flatMap(({ tally }, property): readonly VerdictChange[] => {
      const verdict = propertyVerdict(tally, MINIMUM_EXERCISED);
      if ((latest.get(property) ?? 'not exercised') === verdict) return [];
      latest.set(property, verdict);
      return [[property, verdict]];
    });
  });
  return { newVerdicts, violationReasons };
}

/** Returns the party that the event draws a line to: the log that answers, or the receiver of a message that gets lost. */
function otherPartyOf(
  observation: Observation,
  partyAt: (name: string) => number,
): Pick<TimelineEvent, 'with' | 'isLost'> {
  if (observation.type === 'log.answered') {
    const { to } = arrowOf(observation);
    if (to === null || partyAt(to) < 0) return {};
    return { with: partyAt(to), ...(observation.outcome === 'unknown' && { isLost: true }) };
  }
  const receiver = observation.type === 'stepped' ? partyAt(observation.lostTo ?? '') : -1;
  return receiver < 0 ? {} : { with: receiver, isLost: true };
}

/** Without a visible cause, a reader would wonder why one of these happens. */
const NEED_A_CAUSE: ReadonlySet<ObservationType> = new Set([
  'log.invoked',
  'log.effective',
  'decision.sent',
  'receipt',
  'moved',
]);

/**
 * In a user's own protocol, a trigger reads "NAME: PARTY", such as "disk full: participant 2". This captures NAME. The
 * party "notes of participant 2" is the state machine in which the coordinator keeps track of that participant.
 */
const NAMED_TRIGGER = /^(.+): (?:coordinator|(?:notes of )?participant \d+)$/;

/** Returns the words in brackets after an event's text, which say what has triggered the event. */
function triggerNoteOf(
  { type }: Observation,
  trigger: string | undefined,
  { hasCause }: { readonly hasCause: boolean },
): string | undefined {
  const authorsName = type === 'moved' ? NAMED_TRIGGER.exec(trigger ?? '')?.[1] : undefined;
  return authorsName ?? (!hasCause && NEED_A_CAUSE.has(type) ? trigger : undefined);
}

/** Returns the timeline of a counterexample. `trace` ends with the violation of `property`, and only the violating composite is shown. */
export function violationTimeline(
  trace: readonly Observation[],
  { property, ...options }: Omit<TimelineOptions, 'witnesses'> & { readonly property: Property | undefined },
): Timeline {
  const shown = trace.filter(({ composite }) => composite === trace.at(-1)?.composite);
  const timeline = timelineOf(shown, { ...options, witnesses: observationsOfViolation(property, shown) });
  const events = timeline.events.map((event, place) => adjustedForReader(event, shown, place));
  /** An implied event is not printed, because the next event says the same. So its mark moves to that next event. */
  const witnesses = timeline.witnesses.map((place) => (events[place]?.isImplied === true ? place + 1 : place));
  return { ...timeline, events, witnesses: [...new Set(witnesses)] };
}

/**
 * A write that wins and a release are two observations each, but one step for a reader, so the first is marked `isImplied` and is not printed. A read that
 * a party acts on loses `isDetail`, and so is printed: without it, a child would seem to post on its timer.
 */
function adjustedForReader(event: TimelineEvent, trace: readonly Observation[], place: number): TimelineEvent {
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
