/**
 * A scenario: which faults an environment may inject, how often, and for how long. Plain data with a published JSON
 * Schema. Weights are in 64ths: of 64 equally likely choices at a site, so many are this fault, and the rest are
 * benign. Durations are in thousandths of the act's smallest TTL, so that one scenario fits acts of every time scale.
 */

import * as z from 'zod';
import { OPTIONAL_VERSION, withoutVersion } from '../../model/format-version.ts';
import { type Parsed, parsed, refused } from '../../model/input.ts';
import { refusedWith } from '../../model/json/schema-problems.ts';
import { MENU } from '../run/choices.ts';
import { type FaultKey, MISHAPS, notSimulated, SIMULATED } from './mishaps.ts';

const weight = z.int().min(0).max(48);

export const faultsSchema = z.strictObject(
  Object.fromEntries(SIMULATED.map(({ key, about }) => [key, weight.describe(about)])) as Record<
    FaultKey,
    typeof weight
  >,
);
export type Faults = z.infer<typeof faultsSchema>;
export const FAULT_CLASSES: readonly FaultKey[] = SIMULATED.map(({ key }) => key);

export const scenarioSchema = z.strictObject({
  /** Of the format of scenario files. `readScenario` removes it, so it changes no plan and no id. */
  version: z.literal(OPTIONAL_VERSION).optional(),
  name: z.string().min(1).max(320),
  about: z.string().max(256),
  /** How many composites with the same sinks run at the same time. With one, mix-ups between composites cannot show. */
  composites: z.int().min(1).max(4),
  /** Whether the composites share one id, with different lists of children (AMB-22). */
  sameId: z.boolean(),
  /** How many coordinators work on the composite (N-02). */
  coordinators: z.int().min(1).max(2),
  /** Whether the last child is optional here, under ALL_THEN_OPTIONAL. */
  optional: z.boolean(),
  /**
   * `atomic`: request, effect and reply are one step. `split`: three steps, and a request may take effect after its
   * caller has crashed.
   */
  logAccess: z.enum(['atomic', 'split']),
  faults: faultsSchema,
  /** Chooses per run which fault classes are on, so that rare combinations of few faults become common. */
  swarm: z.boolean(),
  /** Whether a crashed coordinator restarts. If not, closure depends on the children alone (CEF-TIM-13, 14). */
  coordinatorReturns: z.boolean(),
  /** Replaces the act's own deadline, if the coordinator must wait longer than the timers. */
  deadline: z.int().min(1).max(20_000).nullable(),
  /** Maximum number of crashes per party and run. */
  crashesPerParty: z.int().min(0).max(8),
  /** Faults begin only before this moment, and all are over by then. Thousandths of the smallest TTL. */
  faultWindow: z.int().min(0).max(20_000),
  /** Latencies of the `delay` class, added to the base latency of one thousandth. */
  delays: z.array(z.int().min(1).max(10_000)).min(1).max(16),
  /** How long a party stays down, disconnected, or without the log. */
  outages: z.array(z.int().min(1).max(20_000)).min(1).max(8),
  /** After this many events a run is cut short, and closure is *not judged*. */
  maximumEvents: z.int().min(100).max(1_000_000),
});

/** The ways in which a sink can refuse, which the one weight `refusal` stands for. */
export type RefusalKind = 'refusals' | 'storeDown' | 'atOnce';

export type Scenario = z.infer<typeof scenarioSchema> & {
  /** Absent: all kinds. No file has this field: it serves runs that must stay within the faults of a proof. */
  readonly refusalKinds?: readonly RefusalKind[];
  /** No file has this field either. Only a child that has promised can be stopped, and a fault plan records no other stop. */
  readonly stopsOnlyPromises?: true;
};

export const NO_FAULTS = Object.fromEntries(FAULT_CLASSES.map((name) => [name, 0])) as Faults;

/** All faults with their usual weights. */
const EVERYTHING = Object.fromEntries(SIMULATED.map(({ key, weight }) => [key, weight])) as Faults;

const BASE: Scenario = {
  name: 'everything',
  about: 'every fault class but broken promises and a log that is gone, drawn per run',
  composites: 1,
  sameId: false,
  coordinators: 1,
  optional: false,
  logAccess: 'atomic',
  faults: EVERYTHING,
  swarm: true,
  coordinatorReturns: true,
  deadline: null,
  crashesPerParty: 2,
  faultWindow: 3_000,
  delays: [10, 50, 200, 450, 800, 1_100],
  outages: [20, 150, 700, 1_500],
  maximumEvents: 20_000,
};

/** The names that `--faults` accepts. Each scenario has a purpose that no other has. */
export const SCENARIOS: readonly Scenario[] = [
  BASE,
  { ...BASE, name: 'calm', about: 'no fault at all', faults: NO_FAULTS, swarm: false },
  {
    ...BASE,
    name: 'messages',
    about: 'messages late, lost, repeated, reordered; parties cut off',
    faults: { ...NO_FAULTS, delay: 30, loss: 8, duplication: 12, partition: 3 },
    swarm: false,
  },
  {
    ...BASE,
    name: 'crashes',
    about: 'coordinator and sinks crash and restart, timers race with the decision',
    faults: { ...NO_FAULTS, delay: 16, logDelay: 12, duplication: 4, coordinatorCrash: 8, childCrash: 6 },
    swarm: false,
  },
  {
    ...BASE,
    name: 'log',
    about: 'log outages per party, lost replies, refusals without a value',
    faults: { ...NO_FAULTS, logDelay: 16, logOutage: 14, replyLoss: 12 },
    swarm: false,
  },
  {
    ...BASE,
    name: 'split-log',
    about: 'request, effect and reply of a log access are separate steps',
    logAccess: 'split',
    faults: { ...NO_FAULTS, delay: 4, logDelay: 28, logOutage: 4, replyLoss: 6, coordinatorCrash: 14, childCrash: 4 },
    swarm: false,
    delays: [10, 50, 200, 450, 800, 1_100],
    outages: [20, 60, 150, 1_500],
  },
  {
    ...BASE,
    name: 'race',
    about: 'the decision and the reservation timers collide at the log',
    faults: { ...NO_FAULTS, delay: 8, logDelay: 20, replyLoss: 14, coordinatorCrash: 3 },
    swarm: false,
    deadline: 3_000,
    delays: [10, 300, 900, 980, 1_000, 1_020, 1_100],
  },
  {
    ...BASE,
    name: 'coordinator-gone',
    about: 'a crashed coordinator never comes back; the children close the composite by their timers',
    faults: { ...EVERYTHING, coordinatorCrash: 12 },
    coordinatorReturns: false,
  },
  { ...BASE, name: 'shared-sinks', about: 'two composites at the same sinks', composites: 2 },
  {
    ...BASE,
    name: 'same-id',
    about: 'two lists of children under one composite id, at the same sinks',
    composites: 2,
    sameId: true,
    faults: { ...NO_FAULTS, delay: 16, logDelay: 8, loss: 3, childCrash: 3, coordinatorCrash: 3, refusal: 4 },
  },
  {
    ...BASE,
    name: 'two-coordinators',
    about: 'two incarnations believe that the composite is theirs',
    coordinators: 2,
    faults: { ...NO_FAULTS, delay: 20, logDelay: 20, loss: 6, replyLoss: 6, coordinatorCrash: 4, refusal: 4 },
    swarm: false,
  },
  {
    ...BASE,
    name: 'hands',
    about: 'operators, revocations, impatient children, wrong handles and effects',
    faults: {
      ...NO_FAULTS,
      delay: 14,
      logDelay: 10,
      loss: 3,
      refusal: 2,
      attack: 6,
      revocation: 20,
      operator: 20,
      impatience: 16,
      coordinatorCrash: 2,
    },
    swarm: true,
  },
  {
    ...BASE,
    name: 'log-nodes',
    about: 'the log has a second node, restarts, and collects old decisions',
    faults: { ...NO_FAULTS, delay: 10, logDelay: 16, replyLoss: 4, replica: 20, logRestart: 24, collect: 24 },
    swarm: true,
  },
  {
    ...BASE,
    name: 'promises-broken',
    about: 'a child that promised is stopped by law and cannot post; its composite is compensated',
    faults: { ...NO_FAULTS, delay: 20, logDelay: 10, loss: 4, coordinatorCrash: 1, refusal: 6, stop: 48 },
    swarm: false,
    delays: [2, 3, 4, 6, 10, 60, 300, 900],
  },
  {
    ...BASE,
    name: 'optional',
    about: 'the last child is optional, under ALL_THEN_OPTIONAL',
    optional: true,
    faults: { ...NO_FAULTS, delay: 12, logDelay: 8, loss: 4, coordinatorCrash: 2, childCrash: 2, refusal: 8 },
    swarm: false,
  },
  {
    ...BASE,
    name: 'rogue',
    about: 'a patient coordinator which, in a draft that allows it, follows no rule',
    faults: { ...NO_FAULTS, delay: 16, logDelay: 10, loss: 16, rogue: 40, refusal: 3 },
    deadline: 4_000,
    delays: [10, 100, 300, 600, 900, 1_100],
  },
  {
    ...BASE,
    name: 'clocks',
    about: 'clocks run fast or slow, posts and timers with them',
    faults: { ...NO_FAULTS, delay: 16, logDelay: 12, childCrash: 4, coordinatorCrash: 3, logOutage: 4, clock: 24 },
  },
  {
    ...BASE,
    name: 'cut-off',
    about: 'one party loses the log for good',
    faults: { ...NO_FAULTS, delay: 12, logDelay: 8, logGone: 3, coordinatorCrash: 2 },
  },
];

/** The fixed list of the main job. It leaves out `calm`, which has the same schedule every time. */
export const MAIN_SCENARIOS: readonly Scenario[] = SCENARIOS.filter((each) => each.name !== 'calm');

export function scenario(name: string): Scenario | undefined {
  return SCENARIOS.find((candidate) => candidate.name === name);
}

/** The faults that share the choices of a place. */
const SHARING = (['message', 'log access', 'prepare'] as const).map((place) =>
  SIMULATED.filter((each) => each.place === place).map(({ key }) => key),
);

/** Checks a scenario from outside. The weights that share a place must leave room for the benign choice. */
export function readScenario(value: unknown): Parsed<Scenario> {
  const content = withoutVersion(value, 'scenario');
  if (!content.ok) return content;
  const result = scenarioSchema.safeParse(content.value);
  if (!result.success)
    return refusedWith(result.error.issues, '`finality list scenarios --json` prints complete scenarios to start from');
  const { faults } = result.data;
  for (const names of SHARING) {
    const sum = names.reduce((all, name) => all + faults[name], 0);
    if (sum < MENU) continue;
    const reason = `${names.slice(0, -1).join(', ')} and ${names.at(-1)} add up to ${sum} of ${MENU}`;
    return refused('/faults', reason, 'leave room for the benign choice');
  }
  return parsed(result.data);
}

/** `--faults`: `main` for the main job's list, a scenario's name, `none`, or faults separated by commas. */
export function faultsFrom(text: string): Parsed<readonly Scenario[]> {
  if (text === 'main') return parsed(MAIN_SCENARIOS);
  const named = scenario(text === 'none' ? 'calm' : text);
  if (named !== undefined) return parsed([named]);
  const asked = text.split(',').map((item) => item.trim());
  /** Earlier versions took the names of scenario files. */
  const isAsked = ({ name, key }: (typeof SIMULATED)[number]): boolean => asked.includes(name) || asked.includes(key);
  const chosen = SIMULATED.filter(isAsked);
  const unknown = asked.find((item) => !chosen.some(({ name, key }) => item === name || item === key));
  if (unknown !== undefined) {
    const scenarios = SCENARIOS.map((each) => each.name).join(', ');
    const faults = SIMULATED.map(({ name }) => name).join(', ');
    return refused('--faults', whyUnknown(unknown), `use main, ${scenarios}, none, or ${faults}`);
  }
  const faults: Faults = { ...NO_FAULTS };
  for (const { key } of chosen) faults[key] = weightIfNamed(key);
  const name = chosen.map((each) => each.name).join('+');
  return parsed([{ ...BASE, name, about: 'only the faults of its name', faults }]);
}

/** Some faults have no part in the scenario with all of them, but in one of their own. */
function weightIfNamed(key: FaultKey): number {
  return EVERYTHING[key] || Math.max(...SCENARIOS.map((each) => each.faults[key]));
}

function whyUnknown(item: string): string {
  const [name, times] = item.split('=');
  const row = MISHAPS.find((each) => each.name === name);
  if (row === undefined) return `"${item}" is neither a scenario nor a fault`;
  if (!('weight' in row)) return `"${name}" is only for finality verify; here: ${notSimulated(row)}`;
  return `"=${times}" after ${name} is only for finality verify, which counts faults; a scenario file has weights`;
}
