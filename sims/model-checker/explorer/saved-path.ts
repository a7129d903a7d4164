/**
 * This file defines the failure file for a path that violates a property. The file lists the steps by the names of their
 * actions, and not by index, so that `replay.ts` can take them again after a repair, or under another draft.
 */
import * as z from 'zod';
import { registrySteps } from '../../../properties/registry-steps.ts';
import { shortDigest } from '../counterexamples/failure.ts';
import { storedStepWords } from '../counterexamples/step-words.ts';
import type { Successor } from '../successors/successors.ts';
import { checkPath, stepIndexOf } from './checked-path.ts';
import type { Explorable } from './explorable.ts';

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
});
export type SavedPath = z.infer<typeof savedPathSchema>;

/** Keeps the steps up to the first violation. Returns undefined if they violate nothing that the draft claims. */
export function savedPathOf(explorable: Explorable, steps: readonly Successor[]): SavedPath | undefined {
  const { context, system, setting } = explorable;
  const { path, violations } = checkPath(explorable, steps);
  const [first] = violations;
  if (first === undefined) return undefined;
  const { property, traceIndex } = first;
  const schedule = steps.slice(0, stepIndexOf(path, traceIndex) + 1).map((step) => ({
    step: step.name,
    child: step.child === null ? null : context.nameOf(step.child),
    shows: storedStepWords(context, step),
  }));
  const digest = shortDigest({ draft: system.name, property, setting, schedule });
  return {
    ...SAVED_PATH_FORMAT,
    id: `${property.replace(/[^A-Za-z0-9-]/g, '-')}-${digest}`,
    draft: system.name,
    property,
    steps: registrySteps(path.trace.slice(0, traceIndex + 1)).length,
    setting: { ...setting },
    schedule,
  };
}
