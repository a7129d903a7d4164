/**
 * This file prepares a run from a fault plan, which is a list of settings and faults. The settings choose the simulator, and each fault is put
 * at its fault point, to be injected when the run passes that point for the `nth` time.
 */
import type { Act } from '../../../composite/act.ts';
import type { CompiledDraft } from '../../../composite/compiled-draft.ts';
import type { OutsideFaultClass } from '../../../composite/faults.ts';
import { type CompositeScenario, NO_FAULTS } from '../../../composite/scenario.ts';
import { Counters } from '../../../run/counters.ts';
import { crashFaultPointName, messageFaultPointName, PlannedFaults } from '../../../simulator/faults.ts';
import type { PlanLanguage } from '../../../simulator/plan-language.ts';
import {
  type CompositePlanEntry,
  type CompositeSetting,
  type CountedFault,
  compositeEntryKinds,
  longestDuration,
  shortestTtl,
  type TimedFault,
  withPreparing,
} from '../plan-entries.ts';
import { FAULT_POINT_NAMES } from './fault-points.ts';
import { Simulator } from './simulator.ts';

export function compositePlanLanguage(compiled: CompiledDraft, declared: Act): PlanLanguage<CompositePlanEntry> {
  /** There are only so many combinations of settings, so each gets one simulator, which all its plans share. */
  const simulators = new Map<string, Simulator>();
  /** A run must count somewhere, although no report on a plan has counts. */
  const counters = new Counters(compiled.monitors.length);

  function simulatorFor(settings: readonly CompositeSetting[]): Simulator {
    const names = new Set(settings.map((setting) => setting.with));
    const count = settings.find((setting) => setting.with === 'children')?.count;
    const key = `${count} ${[...names].sort()}`;
    const known = simulators.get(key);
    if (known !== undefined) return known;
    const act = count === undefined ? declared : withPreparing(declared, count);
    const simulator = new Simulator(compiled, act, scenarioOf(act, names, longestDuration(declared)));
    simulator.counters = counters;
    simulators.set(key, simulator);
    return simulator;
  }

  return {
    kinds: compositeEntryKinds(declared, compiled.timers, compiled.draft.rules.coordinator === 'rogue'),
    // Returns the simulator and the faults for one run. An entry with the key `with` is a setting, and any other entry is a fault.
    scriptOf(plan) {
      const faults = new PlannedFaults();
      const settings: CompositeSetting[] = [];
      const timed: TimedFault[] = [];
      for (const entry of plan) {
        if ('with' in entry) settings.push(entry);
        else if ('atMs' in entry) timed.push(entry);
        else faults.add(pointOf(entry), entry.fault === 'crash' ? entry.afterStep : entry.nth, entry);
      }
      const simulation = simulatorFor(settings);
      addLaterStarts(faults, settings);
      addOutsideFaults(faults, simulation.act, timed);
      return { simulation, faults };
    },
  };
}

/**
 * `longestMs` is the longest duration that any plan may have. It decides when the faults end, when a run is at rest, and the deadline of a `patient
 * coordinator`.
 */
function scenarioOf(act: Act, settings: ReadonlySet<CompositeSetting['with']>, longestMs: number): CompositeScenario {
  // A scenario gives its durations in thousandths of the shortest TTL.
  const longest = (1000 * longestMs) / shortestTtl(act);
  const sameId = settings.has('second composite with the same id');
  return {
    name: 'plan',
    about: 'the faults of one plan',
    composites: sameId || settings.has('second composite') ? 2 : 1,
    sameId,
    coordinators: settings.has('second coordinator') ? 2 : 1,
    optional: settings.has('optional last child'),
    logAccess: settings.has('split log access') ? 'split' : 'atomic',
    coordinatorReturns: !settings.has('no restart of the coordinator'),
    deadline: settings.has('patient coordinator') ? longest : null,
    faults: NO_FAULTS,
    swarm: false,
    crashesPerParty: Number.POSITIVE_INFINITY,
    faultWindow: 2 * longest,
    delays: [longest],
    outages: [longest],
    maximumEvents: 20_000,
    stopsOnlyPromises: true,
  };
}

function pointOf(entry: CountedFault): string {
  if ('link' in entry) return messageFaultPointName(entry.link);
  if ('child' in entry)
    return entry.fault === 'post refused'
      ? FAULT_POINT_NAMES.post(entry.child)
      : FAULT_POINT_NAMES.prepare(entry.child);
  if (entry.fault === 'crash') return crashFaultPointName(entry.party);
  if (entry.fault === 'clock skew') return FAULT_POINT_NAMES.timer(entry.party, entry.timer);
  return entry.fault === 'log reply delayed'
    ? FAULT_POINT_NAMES.logReply(entry.party)
    : FAULT_POINT_NAMES.logCall(entry.party);
}

/** The run asks about the second coordinator, then about the second composite, and then about that composite at that coordinator. */
function addLaterStarts(faults: PlannedFaults, settings: readonly CompositeSetting[]): void {
  const timed = settings.filter((setting) => 'atMs' in setting);
  const coordinator = timed.find((setting) => setting.with === 'second coordinator')?.atMs;
  const composite = timed.find((setting) => setting.with !== 'second coordinator')?.atMs;
  const both = coordinator === undefined || composite === undefined ? undefined : Math.max(coordinator, composite);
  const starts = [coordinator, composite, both].filter((atMs) => atMs !== undefined);
  for (const [index, delayMs] of starts.entries()) faults.add(FAULT_POINT_NAMES.laterStart, index + 1, { delayMs });
}

/**
 * Puts the faults that have a time at the two points of their class. Two faults of one class at the same moment come 1 ms apart. A fault at a
 * child that this run does not have is left out.
 */
function addOutsideFaults(faults: PlannedFaults, { children }: Act, entries: readonly TimedFault[]): void {
  const latestByClass = new Map<OutsideFaultClass, { readonly nth: number; readonly atMs: number }>();
  for (const entry of entries.toSorted((one, other) => one.atMs - other.atMs)) {
    if ('child' in entry && !children.some(({ child }) => child === entry.child)) continue;
    const faultClass = CLASS_OF[entry.fault];
    const latest = latestByClass.get(faultClass) ?? { nth: 0, atMs: 0 };
    const nth = latest.nth + 1;
    const delayMs = Math.max(1, entry.atMs - latest.atMs);
    faults.add(FAULT_POINT_NAMES.waitFor(faultClass), nth, { delayMs });
    faults.add(FAULT_POINT_NAMES.outside(faultClass), nth, entry);
    latestByClass.set(faultClass, { nth, atMs: latest.atMs + delayMs });
  }
}

const CLASS_OF: Readonly<Record<TimedFault['fault'], OutsideFaultClass>> = {
  'undo with a used handle': 'attack',
  'effect changed': 'attack',
  'composite handle revoked': 'revocation',
  'child handle revoked': 'revocation',
  'legal stop': 'stop',
  'operator aborts': 'operator',
  'operator decides': 'operator',
  'early abort': 'impatience',
  'log restarts': 'logRestart',
  'log collects old decisions': 'collect',
  'rogue sends prepare': 'rogue',
  'rogue sends COMMIT': 'rogue',
  'rogue sends ABORT': 'rogue',
  'rogue writes COMMIT': 'rogue',
  'rogue writes ABORT': 'rogue',
  'rogue reports EFFECTUATED': 'rogue',
  'rogue reports ABORTED': 'rogue',
  'rogue reports COMPENSATING': 'rogue',
};
