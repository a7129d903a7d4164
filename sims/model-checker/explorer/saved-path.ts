/**
 * This file defines the failure file for a path that violates a property. The file lists the steps by the names of their
 * actions, and not by index, so that `replay.ts` can take them again after a repair, or under another draft.
 */

import * as z from 'zod';
import { actDigest } from '../../../model/composite/digest.ts';
import { registrySteps } from '../../../properties/registry-steps.ts';
import type { ModelWithinBounds } from '../assembly.ts';
import { type PathStep, type TracedPath, traceToViolation } from '../counterexamples/path.ts';
import { storedDescriptionOfPathStep } from '../counterexamples/step-words.ts';
import type { Successor } from '../successors/successors.ts';
import { checkPath, stepIndexOf } from './checked-path.ts';
import type { ExplorerInput } from './explorable.ts';

export const SAVED_PATH_FORMAT = { format: 'composite-finality/explored-failure', version: 1 } as const;
const MAX_STEPS = 10_000;

const text = z.string().max(4_096);
const savedStepSchema = z.strictObject({
  step: text.describe('What happens, in the words of the exploration.'),
  child: text.nullable().describe('The child that it happens to.'),
  shows: text.describe('What the party did then.'),
});
export type SavedStep = z.infer<typeof savedStepSchema>;

export const savedPathSchema = z.strictObject({
  format: z.literal(SAVED_PATH_FORMAT.format),
  version: z.literal(SAVED_PATH_FORMAT.version),
  id: z.string().regex(/^[A-Za-z0-9-]{1,128}$/),
  draft: z.string().max(1024),
  property: z.string().max(64),
  steps: z.int().min(0).describe('Registry steps up to the violation.'),
  setting: z.record(z.string(), z.unknown()).describe('What was explored, and what could go wrong.'),
  schedule: z.array(savedStepSchema).max(MAX_STEPS),
  endless: z.literal(true).optional().describe('The violation is that a fair run after these steps never ends.'),
});
export type SavedPath = z.infer<typeof savedPathSchema>;

/** Keeps the steps up to the last one that violates something. Returns undefined if they violate nothing that the draft claims. */
export function savedPathOf(explorable: ExplorerInput, steps: readonly Successor[]): SavedPath | undefined {
  const { context, system, setting } = explorable;
  const { path, violations } = checkPath(explorable, steps);
  const lastStep = Math.max(...violations.map(({ traceIndex }) => stepIndexOf(path, traceIndex)));
  const ofLastStep = violations.filter(({ traceIndex }) => stepIndexOf(path, traceIndex) === lastStep);
  /** If that step violates several properties, the file is saved for the one that the system lists first, which is the most important. */
  const [main] = system.properties.flatMap(({ id }) => ofLastStep.filter(({ property }) => property === id));
  if (main === undefined) return undefined;
  const { property, traceIndex } = main;
  const schedule = savedSteps(path.steps.slice(0, lastStep + 1), context.nameOf);
  return {
    ...SAVED_PATH_FORMAT,
    id: failureId(property, { draft: system.name, property, setting, schedule }),
    draft: system.name,
    property,
    steps: registrySteps(path.trace.slice(0, traceIndex + 1)).length,
    setting: { ...setting },
    schedule,
  };
}

/**
 * Returns the failure file for a counterexample of a search. `setting` has the act and the bounds, which go into the id, and `stored` is their
 * form in the file. `isEndless` says that the path leads to a run that never ends.
 */
export function savedPathOfSearch(
  draft: string,
  { setting, stored = setting, nameOf }: ModelWithinBounds,
  property: string,
  path: TracedPath,
  isEndless: boolean,
): SavedPath {
  return {
    ...SAVED_PATH_FORMAT,
    id: failureId(property, { draft, property, ...setting, schedule: traceToViolation(path) }),
    draft,
    property,
    steps: path.length,
    setting: { ...stored },
    schedule: savedSteps(path.steps, nameOf),
    ...(isEndless && { endless: true }),
  };
}

const savedSteps = (steps: readonly PathStep[], nameOf: ModelWithinBounds['nameOf']): SavedStep[] =>
  steps.map((step) => ({
    step: step.name,
    child: step.child === null ? null : nameOf(step.child),
    shows: storedDescriptionOfPathStep(step, nameOf),
  }));

/** Returns the property with the first ten hexadecimal digits of the SHA-256 of `content`, as in `T1-b0d818600a`. */
export function failureId(property: string, content: object): string {
  const digest = actDigest(content as never).slice('sha256:'.length);
  return `${property.replace(/[^A-Za-z0-9-]/g, '-')}-${digest.slice(0, 10)}`;
}
