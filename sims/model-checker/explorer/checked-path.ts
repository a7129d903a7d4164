/** The steps of an exploration as a trace, and what they violate. */
import type { Observation } from '../../../model/observation.ts';
import { CompositeJudge } from '../../../properties/judge.ts';
import type { PropertyId } from '../../../properties/property.ts';
import { type Path, pathOfSteps } from '../counterexamples/path.ts';
import type { Successor } from '../successors/successors.ts';
import type { Explorable } from './explorable.ts';

export interface JudgedWalk {
  readonly way: Path;
  readonly trace: readonly Observation[];
  /** Of properties that the draft claims, in the order in which they fall. `at`: place in the trace. */
  readonly violations: readonly { readonly property: PropertyId; readonly at: number }[];
  /** The step that shows an observation. */
  readonly stepOf: (at: number) => number;
}

export function judgedWalk({ scene, system }: Explorable, steps: readonly Successor[]): JudgedWalk {
  const way = pathOfSteps(steps, scene.rows, -1, scene.nameOf);
  const judge = new CompositeJudge(system.properties, system.judgement);
  const claimed = new Set(system.properties.filter((each) => system.isRequired(each)).map(({ id }) => id));
  const violations = way.trace.flatMap((observation, at) =>
    judge.observe(observation).flatMap((property) => (claimed.has(property) ? [{ property, at }] : [])),
  );
  const fallen = new Set<PropertyId>();
  const first = violations.filter(({ property }) => !fallen.has(property) && fallen.add(property));
  return {
    way,
    trace: way.trace,
    violations: first,
    stepOf: (at) => way.steps.findIndex(({ said }) => (said.at(-1)?.seq ?? -1) >= at),
  };
}
