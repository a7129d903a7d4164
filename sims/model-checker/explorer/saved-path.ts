/**
 * A schedule of an exploration that violates a property, as a failure file: the steps by their names, so that it can be
 * taken again after a repair, and under another draft.
 */
import * as z from 'zod';
import { actDigest } from '../../../model/composite/digest.ts';
import { registrySteps } from '../../../properties/registry-steps.ts';
import { storedStepWords } from '../counterexamples/step-words.ts';
import type { Successor } from '../successors/successors.ts';
import { judgedWalk } from './checked-path.ts';
import type { Explorable } from './explorable.ts';

export const SAVED_PATH_FORMAT = { format: 'composite-finality/explored-failure', version: 1 } as const;
const LONGEST_WALK = 10_000;

const text = z.string().max(4_096);
const takenStepSchema = z.strictObject({
  step: text.describe('What happens, in the words of the exploration.'),
  child: text.nullable().describe('The child that it happens to.'),
  shows: text.describe('What the party did then.'),
});
export type SavedStep = z.infer<typeof takenStepSchema>;

export const savedPathSchema = z.strictObject({
  format: z.literal(SAVED_PATH_FORMAT.format),
  version: z.literal(SAVED_PATH_FORMAT.version),
  id: z.string().regex(/^[A-Za-z0-9-]{1,128}$/),
  draft: z.string().max(1024),
  property: z.string().max(64),
  steps: z.int().min(0).describe('Registry steps up to the violation.'),
  setting: z.record(z.string(), z.unknown()).describe('What was explored, and what could go wrong.'),
  schedule: z.array(takenStepSchema).max(LONGEST_WALK),
});
export type SavedPath = z.infer<typeof savedPathSchema>;

/** Up to the step that completes the first violation. Undefined if the steps violate nothing that the draft claims. */
export function savedPathOf(explorable: Explorable, steps: readonly Successor[]): SavedPath | undefined {
  const { scene, system, setting } = explorable;
  const { violations, trace, stepOf } = judgedWalk(explorable, steps);
  const [first] = violations;
  if (first === undefined) return undefined;
  const schedule = steps.slice(0, stepOf(first.at) + 1).map((step) => ({
    step: step.name,
    child: step.child === null ? null : scene.nameOf(step.child),
    shows: storedStepWords(scene, step),
  }));
  const content = { draft: system.name, property: first.property, setting, schedule };
  const digest = actDigest(content).slice('sha256:'.length, 'sha256:'.length + 10);
  return {
    ...SAVED_PATH_FORMAT,
    id: `${first.property.replace(/[^A-Za-z0-9-]/g, '-')}-${digest}`,
    draft: system.name,
    property: first.property,
    steps: registrySteps(trace.slice(0, first.at + 1)).length,
    setting: { ...setting },
    schedule,
  };
}
