/** Every kind of model. The README beside this file says what a new one needs. */

import type { SystemKind } from '../../sims/run/systems/kind.ts';
import { addedByParts } from '../parts.ts';
import { COMPOSITE_KIND } from './composite.ts';
import { TASK_KIND } from './delegated-task.ts';
import type { FamilyDrafts, Lint, ModelKind, SimulationInput, SimulationOptions } from './kind.ts';

/** The first kind that accepts an input gets it, so the order is behaviour. */
export const modelKinds = (): readonly ModelKind[] => [...addedByParts<ModelKind>('kinds'), TASK_KIND, COMPOSITE_KIND];

/** In the order of listings, which begin with the core. */
const listedKinds = (): readonly ModelKind[] => modelKinds().toReversed();
export const familyDrafts = (): readonly FamilyDrafts[] => listedKinds().flatMap(({ drafts }) => drafts ?? []);
export const allLintRules = (): Lint['rules'] => listedKinds().flatMap(({ lint }) => lint?.rules ?? []);

const firstAccepting = (file: string, draft: string): ModelKind =>
  modelKinds().find((kind) => kind.accepts(file, draft)) ?? COMPOSITE_KIND;

/** The kind that a command's FILE and `--draft` ask for. If the two disagree, a task or a workflow keeps its kind, and the draft is refused. */
export function modelKindOf(file: string, draft = ''): ModelKind {
  const ofFile = firstAccepting(file, '');
  return ofFile === COMPOSITE_KIND && draft !== '' ? firstAccepting(file, draft) : ofFile;
}

export const kindRecordedAs = (name: SystemKind['name'] | undefined): ModelKind =>
  modelKinds().find(({ recordedAs }) => recordedAs.some((each) => each === name)) ?? COMPOSITE_KIND;

/** Reads what `sim` is asked to run. From here on, all kinds of input are treated alike. */
export const simulationInputFrom = (file: string, options: SimulationOptions): SimulationInput =>
  modelKindOf(file, options.draft).simulation(file, options);
