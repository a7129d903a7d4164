/**
 * A scenario says which faults the simulator may inject into a composite, how often, and for how long. This file has its schema, which is
 * published, and reads a user's scenario file. A weight is a probability in 64ths. A duration is in thousandths of the act's smallest TTL, so
 * that one scenario fits acts of every time scale.
 */

import * as z from 'zod';
import { OPTIONAL_VERSION, withoutVersion } from '../../model/format-version.ts';
import { type InputProblem, type Parsed, parsed, refused } from '../../model/input.ts';
import { refusedWithZodIssues } from '../../model/json/schema-problems.ts';
import { TOTAL_WEIGHT } from '../run/choices.ts';
import { type FaultKey, SIMULATED_FAULTS } from './faults.ts';

/** No fault is injected more often than in 48 of 64 cases. */
const MAX_WEIGHT = 48;
const weight = z.int().min(0).max(MAX_WEIGHT);

export const faultsSchema = z.strictObject(
  Object.fromEntries(SIMULATED_FAULTS.map(({ key, about }) => [key, weight.describe(about)])) as Record<
    FaultKey,
    typeof weight
  >,
);
export type Faults = z.infer<typeof faultsSchema>;
export const FAULT_CLASSES: readonly FaultKey[] = SIMULATED_FAULTS.map(({ key }) => key);

export const scenarioSchema = z.strictObject({
  /** This is the version of the file format. `readScenario` removes it, so it changes no plan and no id. */
  version: z.literal(OPTIONAL_VERSION).optional(),
  name: z.string().min(1).max(320),
  about: z.string().max(256),
  /** How many composites with the same sinks run at the same time. With one, mix-ups between composites cannot show. */
  composites: z.int().min(1).max(4),
  /** Whether the composites share one id, with different lists of children (AMB-22). */
  sameId: z.boolean(),
  /** How many coordinators work on the composite. */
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
  /** Faults begin only before this moment, and all are over by then. */
  faultWindow: z.int().min(0).max(20_000),
  /** A delayed message or access to the log takes one of these times, in place of the usual latency of one thousandth. */
  delays: z.array(z.int().min(1).max(10_000)).min(1).max(16),
  /** How long a party stays down, disconnected, or without the log. */
  outages: z.array(z.int().min(1).max(20_000)).min(1).max(8),
  /** After this many events a run is cut short, and closure is *not judged*. */
  maximumEvents: z.int().min(100).max(1_000_000),
});

/** The weight `refusal` covers three faults: a sink refuses, its store is down, or its provider posts at once. */
const refusalKindSchema = z.enum(['refusals', 'storeDown', 'atOnce']);
export type RefusalKind = z.infer<typeof refusalKindSchema>;

/** The scenario of a saved failure. It may have two fields that only the harness sets, and that a user's scenario file does not have. */
export const savedScenarioSchema = scenarioSchema.extend({
  /** Limits the kinds of refusals, for runs that must stay within the faults of a proof. */
  refusalKinds: z.array(refusalKindSchema).readonly().optional(),
  /** Only a child that has promised can be stopped, and a fault plan records no other stop. */
  stopsOnlyPromises: z.literal(true).optional(),
});

export type CompositeScenario = z.infer<typeof savedScenarioSchema>;

export const NO_FAULTS = Object.fromEntries(FAULT_CLASSES.map((name) => [name, 0])) as Faults;

/** Each of these lists has the faults that share the 64 choices of one choice point. */
const FAULTS_BY_CHOICE_POINT = (['message', 'log access', 'prepare'] as const).map((point) =>
  SIMULATED_FAULTS.filter((each) => each.choicePoint === point).map(({ key }) => key),
);

/** The faults of each choice point must leave at least one choice without a fault. */
export function problemOfWeights({ faults }: CompositeScenario): InputProblem | undefined {
  for (const names of FAULTS_BY_CHOICE_POINT) {
    const sum = names.reduce((all, name) => all + faults[name], 0);
    if (sum < TOTAL_WEIGHT) continue;
    const reason = `${names.slice(0, -1).join(', ')} and ${names.at(-1)} add up to ${sum} of ${TOTAL_WEIGHT}`;
    return { pointer: '/faults', reason, remedy: 'leave room for the benign choice' };
  }
  return undefined;
}

/** Reads a user's scenario. */
export function readScenario(value: unknown): Parsed<CompositeScenario> {
  const content = withoutVersion(value, 'scenario');
  if (!content.ok) return content;
  const result = scenarioSchema.safeParse(content.value);
  if (!result.success)
    return refusedWithZodIssues(
      result.error.issues,
      '`finality list scenarios --json` prints complete scenarios to start from',
    );
  const problem = problemOfWeights(result.data);
  return problem === undefined ? parsed(result.data) : refused(problem.pointer, problem.reason, problem.remedy);
}
