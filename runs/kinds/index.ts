/** Every kind of model. The README beside this file says what a new one needs. */

import type { SystemKind } from '../../sims/run/systems/kind.ts';
import { OWN_KIND } from '../extras/own-models/kind.ts';
import { SAGA_KIND } from '../extras/sagas/kind.ts';
import { COMPOSITE_KIND } from './composite.ts';
import { TASK_KIND } from './delegated-task.ts';
import type { ModelKind, SimulationInput, SimulationOptions } from './kind.ts';

/** The first kind that accepts an input gets it, so the order is behaviour. */
export const MODEL_KINDS: readonly ModelKind[] = Object.values({
  own: OWN_KIND,
  saga: SAGA_KIND,
  task: TASK_KIND,
  composite: COMPOSITE_KIND,
});

/** In the order of listings, which begin with the core. */
const LISTED_KINDS: readonly ModelKind[] = MODEL_KINDS.toReversed();
export const FAMILY_DRAFTS = LISTED_KINDS.flatMap(({ drafts }) => drafts ?? []);
export const ALL_LINT_RULES = LISTED_KINDS.flatMap(({ lint }) => lint?.rules ?? []);

const firstAccepting = (file: string, draft: string): ModelKind =>
  MODEL_KINDS.find((kind) => kind.accepts(file, draft)) ?? COMPOSITE_KIND;

/** The kind that a command's FILE and `--draft` ask for. If the two disagree, a task or a workflow keeps its kind, and the draft is refused. */
export function modelKindOf(file: string, draft = ''): ModelKind {
  const ofFile = firstAccepting(file, '');
  return ofFile === COMPOSITE_KIND && draft !== '' ? firstAccepting(file, draft) : ofFile;
}

export const kindRecordedAs = (name: SystemKind['name'] | undefined): ModelKind =>
  MODEL_KINDS.find(({ recordedAs }) => recordedAs.some((each) => each === name)) ?? COMPOSITE_KIND;

/** Reads what `sim` is asked to run. From here on, all kinds of input are treated alike. */
export const simulationInputFrom = (file: string, options: SimulationOptions): SimulationInput =>
  modelKindOf(file, options.draft).simulation(file, options);
