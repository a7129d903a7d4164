/**
 * A step says which properties it violates, but not at which of its observations. This file finds that out for a path that
 * a user has chosen, by running the monitors over the path's trace.
 */
import { CompositeJudge } from '../../../properties/judge.ts';
import type { PropertyId } from '../../../properties/property.ts';
import { pathOfSteps, type TracedPath } from '../counterexamples/path.ts';
import type { Successor } from '../successors/successors.ts';
import type { ExplorerInput } from './explorable.ts';

export interface CheckedPath {
  readonly path: TracedPath;
  /** The first violation of each property that the draft claims, in the order of the trace. */
  readonly violations: readonly { readonly property: PropertyId; readonly traceIndex: number }[];
}

/**
 * Runs fresh monitors, one set for each composite, over the trace of these steps. `system.judgement` has the monitors' settings, and `observe`
 * returns the ids of the violated properties. `recorded` is the id of a property whose violation counts even if the draft does not claim it. A replay
 * passes the property that its failure file was saved for.
 */
export function checkPath(
  { context, system }: ExplorerInput,
  steps: readonly Successor[],
  recorded?: string,
): CheckedPath {
  const path = pathOfSteps(context.space, steps, context.nameOf);
  const monitorsByComposite = new Map<string, CompositeJudge>();
  const notYetViolated = new Set(
    system.properties.filter((each) => system.isRequired(each) || each.id === recorded).map(({ id }) => id),
  );
  const violations: CheckedPath['violations'][number][] = [];
  for (const [traceIndex, observation] of path.trace.entries()) {
    const monitors = monitorsByComposite.getOrInsertComputed(
      observation.composite,
      () => new CompositeJudge(system.properties, system.judgement),
    );
    for (const property of monitors.observe(observation))
      if (notYetViolated.delete(property)) violations.push({ property, traceIndex });
  }
  return { path, violations };
}

/** Returns the index of the step that has made the observation with this index in the trace. */
export const stepIndexOf = ({ steps }: TracedPath, traceIndex: number): number =>
  steps.findIndex(({ observations }) => (observations.at(-1)?.seq ?? -1) >= traceIndex);
