/** Turns a fault plan for a composite into a scenario that has the plan's durations, and into cues for the simulator's menus. */
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { WRONG_PRESENTATIONS } from '../../../model/names.ts';
import type { Act } from '../../composite/act.ts';
import type { Poke } from '../../composite/mishaps.ts';
import { FAULT_CLASSES, type Faults, type Scenario } from '../../composite/scenario.ts';
import type { Cue } from '../../fault-plan/cues.ts';
import type { PlanLanguage, Script } from '../../fault-plan/language.ts';
import * as menu from '../../simulator/menus.ts';
import {
  type CompositePlanEntry,
  type CompositeSetting,
  type CountedFault,
  compositeEntryKinds,
  longestDuration,
  ROGUE_ACTS,
  ROGUE_MESSAGES,
  shortestTtl,
  type TimedFault,
  withPreparing,
} from './plan-entries.ts';
import type { CompositeSystem } from './system.ts';

/** The menus have room for so many different durations. */
const MOST_DELAYS = menu.LOSE - menu.DELAY;
const MOST_OUTAGES = menu.CRASH - menu.PARTITION;

/** These weights are never used to draw. They give each fault and each duration a place in its menu. */
const PLACES: Faults = {
  ...(Object.fromEntries(FAULT_CLASSES.map((name) => [name, MOST_DELAYS])) as Faults),
  partition: MOST_OUTAGES,
  loss: 1,
  duplication: 1,
  logOutage: 2 * (MOST_OUTAGES + 1),
  replyLoss: 3,
  replica: 1,
  logGone: 1,
};

const presented = (what: (typeof WRONG_PRESENTATIONS)[number]): number =>
  menu.PRESENT + WRONG_PRESENTATIONS.indexOf(what);

/** The entry of a menu for each fault. Where a fault has a duration or a factor, the place of that is added. */
const MEANINGS: Readonly<Record<CountedFault['fault'], number>> = {
  crash: menu.CRASH,
  'message lost': menu.LOSE,
  'message delayed': menu.DELAY,
  'message duplicated': menu.DUPLICATE,
  partition: menu.PARTITION,
  'log request delayed': menu.DELAY,
  'log reply delayed': menu.DELAY,
  'log unreachable': menu.OUTAGE,
  'log down': menu.OUTAGE_FOR_ALL,
  'log reply lost': menu.LOST_REPLY_APPLIED,
  'log request lost': menu.LOST_REPLY_NOT_APPLIED,
  'log refuses without value': menu.REFUSED_NO_VALUE,
  'log replica answers': menu.REPLICA,
  'log gone': menu.GONE,
  'clock skew': menu.SKEW,
  'prepare refused': menu.REFUSE_ACT,
  'store down': menu.STORE_DOWN,
  'provider posts at once': menu.AT_ONCE,
  'other effect presented': presented('other effect'),
  'other list presented': presented('other list'),
  'composite handle presented': presented('composite handle'),
  'post refused': menu.REFUSE_ACT,
};

/** The different durations of a plan, in ms. A choice names one by its place. */
interface Durations {
  readonly delays: readonly number[];
  readonly outages: readonly number[];
}

/** A fault from outside as the simulator asks for it: the `nth` of its class, so long after the one before. */
interface OutsideFault {
  readonly faultClass: Poke;
  readonly nth: number;
  readonly gapMs: number;
  readonly answers: Cue['answers'];
}

export function compositePlanLanguage(system: CompositeSystem, act: Act): PlanLanguage<CompositePlanEntry> {
  return {
    kinds: compositeEntryKinds(act, system.compiled.timers, system.draft.rules.coordinator === 'rogue'),
    scriptOf: (plan) => scriptOf(act, plan),
  };
}

function scriptOf(declared: Act, plan: readonly CompositePlanEntry[]): Parsed<Script> {
  const settings = plan.filter((entry) => 'with' in entry);
  const faults = plan.filter((entry) => 'fault' in entry);
  const counted = faults.filter((entry): entry is CountedFault => !('atMs' in entry));
  const count = settings.find((setting) => setting.with === 'children')?.count;
  const act = count === undefined ? declared : withPreparing(declared, count);
  const outside = outsideFaultsOf(
    act,
    faults.filter((entry) => 'atMs' in entry),
  );
  const starts = startsOf(settings);

  const delays = counted.flatMap((entry) => ('delayMs' in entry ? [entry.delayMs] : []));
  const outages = counted.flatMap((entry) => ('forMs' in entry ? [entry.forMs] : []));
  /** The longest delay decides when a run is at rest. With this one in every plan, that does not depend on the entries. */
  const longest = longestDuration(declared);
  const durations: Durations = {
    delays: [...new Set([longest, ...delays, ...starts, ...outside.map(({ gapMs }) => gapMs)])],
    outages: outages.length === 0 ? [longest] : [...new Set(outages)],
  };
  if (durations.outages.length > MOST_OUTAGES)
    return refused('', `a plan may have ${MOST_OUTAGES} different values of "forMs"`, 'Use some of them twice.');
  if (durations.delays.length > MOST_DELAYS)
    return refused('', `a plan may have ${MOST_DELAYS - 1} different delays and moments`, 'Use fewer of them.');

  const scenario = scenarioOf(act, settings, durations);
  const menus = menu.menusOf(scenario);
  const cues = [
    ...counted.map((entry) => cueOfCounted(entry, menus, durations)),
    ...outside.map((fault) => cueOfOutside(fault, menus, durations)),
    ...starts.map((atMs, index) => ({
      site: 'start',
      occasion: 'delay',
      nth: index + 1,
      answers: { delay: durations.delays.indexOf(atMs) },
    })),
  ];
  return parsed({ act, scenario, cues });
}

function scenarioOf(act: Act, settings: readonly CompositeSetting[], { delays, outages }: Durations): Scenario {
  const has = (name: CompositeSetting['with']): boolean => settings.some((setting) => setting.with === name);
  const inThousandths = (ms: number): number => (1000 * ms) / shortestTtl(act);
  const sameId = has('second composite with the same id');
  const longest = inThousandths(Math.max(...delays));
  return {
    name: 'plan',
    about: 'the faults of one plan',
    composites: sameId || has('second composite') ? 2 : 1,
    sameId,
    coordinators: has('second coordinator') ? 2 : 1,
    optional: has('optional last child'),
    logAccess: has('split log access') ? 'split' : 'atomic',
    coordinatorReturns: !has('no restart of the coordinator'),
    deadline: has('patient coordinator') ? longest : null,
    faults: PLACES,
    swarm: false,
    crashesPerParty: Number.POSITIVE_INFINITY,
    faultWindow: 2 * longest,
    delays: delays.map(inThousandths),
    outages: outages.map(inThousandths),
    maximumEvents: 20_000,
    stopsOnlyPromises: true,
  };
}

/** The moments at which a coordinator begins a composite, after the first one, in the order in which the simulator asks. */
function startsOf(settings: readonly CompositeSetting[]): readonly number[] {
  const timed = settings.filter((setting) => 'atMs' in setting);
  const coordinator = timed.find((setting) => setting.with === 'second coordinator')?.atMs;
  const composite = timed.find((setting) => setting.with !== 'second coordinator')?.atMs;
  const both = coordinator === undefined || composite === undefined ? undefined : Math.max(coordinator, composite);
  return [coordinator, composite, both].filter((atMs) => atMs !== undefined);
}

function cueOfCounted(entry: CountedFault, menus: menu.Menus, durations: Durations): Cue {
  const meaning = MEANINGS[entry.fault] + variantOf(entry, durations);
  const delay = 'delayMs' in entry ? durations.delays.indexOf(entry.delayMs) : 0;
  const cue = (site: string, { entries }: menu.Menu, occasion = 'fault'): Cue => ({
    site,
    occasion,
    nth: entry.fault === 'crash' ? entry.afterStep : entry.nth,
    answers: { delay, [occasion]: entries.indexOf(meaning) },
  });
  if ('link' in entry) return cue(`message ${entry.link.replace(' -> ', '>')}`, menus.message);
  if ('child' in entry)
    return cue(`prepare ${entry.child}`, menus.prepare, entry.fault === 'post refused' ? 'post' : 'fault');
  /** The coordinator's menu of crashes has the same places as a child's. */
  if (entry.fault === 'crash') return cue(`crash ${entry.party}`, menus.crashChild);
  if (entry.fault === 'clock skew') return cue(`clock ${entry.party}`, menus.clock, entry.timer);
  return cue(`log ${entry.party}`, menus.access, entry.fault === 'log reply delayed' ? 'reply' : 'fault');
}

function variantOf(entry: CountedFault, { delays, outages }: Durations): number {
  if ('forMs' in entry) return outages.indexOf(entry.forMs);
  if ('factor' in entry) return menu.SKEWS.map((tenths) => tenths / 10).indexOf(entry.factor);
  /** The delay of a duplicate is a question of its own. */
  return 'delayMs' in entry && entry.fault !== 'message duplicated' ? delays.indexOf(entry.delayMs) : 0;
}

function cueOfOutside(
  { faultClass, nth, gapMs, answers }: OutsideFault,
  menus: menu.Menus,
  { delays }: Durations,
): Cue {
  const { entries } = menus.pokes[menu.POKES.indexOf(faultClass)] as menu.Menu;
  const fault = entries.indexOf(menu.DELAY + delays.indexOf(gapMs));
  return { site: `poke ${faultClass}`, occasion: 'fault', nth, answers: { fault, ...answers } };
}

/** Two faults of one class at the same moment come 1 ms apart. One at a child that this run does not have is left out. */
function outsideFaultsOf({ children }: Act, entries: readonly TimedFault[]): readonly OutsideFault[] {
  const faults: OutsideFault[] = [];
  for (const entry of entries.toSorted((one, other) => one.atMs - other.atMs)) {
    const place = 'child' in entry ? children.findIndex(({ child }) => child === entry.child) : 0;
    if (place < 0) continue;
    const [faultClass, answers] = classAndTargetOf(entry.fault, place, children.length);
    const earlier = faults.filter((fault) => fault.faultClass === faultClass);
    const latestAtMs = earlier.reduce((sum, { gapMs }) => sum + gapMs, 0);
    faults.push({ faultClass, nth: earlier.length + 1, gapMs: Math.max(1, entry.atMs - latestAtMs), answers });
  }
  return faults;
}

/** The inverse of `takesEffect` in sims/simulator/outside-faults.ts. */
function classAndTargetOf(
  fault: TimedFault['fault'],
  child: number,
  children: number,
): readonly [Poke, Cue['answers']] {
  switch (fault) {
    case 'undo with a used handle':
      return ['attack', { target: 2 * child }];
    case 'effect changed':
      return ['attack', { target: 2 * child + 1 }];
    case 'composite handle revoked':
      return ['revocation', { target: 0 }];
    case 'child handle revoked':
      return ['revocation', { target: child + 1 }];
    case 'legal stop':
      return ['stop', { target: child }];
    case 'operator aborts':
      return ['operator', { target: child }];
    case 'operator decides':
      return ['operator', { target: child, commits: 1 }];
    case 'early abort':
      return ['impatience', { target: child }];
    case 'log restarts':
      return ['logRestart', {}];
    case 'log collects old decisions':
      return ['collect', {}];
    case 'rogue sends prepare':
    case 'rogue sends COMMIT':
    case 'rogue sends ABORT':
      return ['rogue', { target: ROGUE_MESSAGES.indexOf(fault) * children + child }];
    default:
      return ['rogue', { target: ROGUE_MESSAGES.length * children + ROGUE_ACTS.indexOf(fault) }];
  }
}
