/**
 * Builds the arbitrary of schedules for any kind of model; `compositeSchedules` and its like call this. A schedule can be run under several drafts, so one
 * simulator is kept for each. For a user's system, another system takes the place of another draft.
 */

import type { SystemKind } from '../../sims/run/systems/kind.ts';
import type { AnyScenario } from '../../sims/system.ts';
import { usageError } from '../input-error.ts';
import { simulationInputFrom } from '../kinds/index.ts';
import type { SimulationInput } from '../kinds/kind.ts';
import { type DraftInput, type Input, resolveInputs } from '../library/given.ts';
import { removeOldOutputsAndCheckOptions } from '../library/option-names.ts';
import { Schedules } from './arbitrary.ts';
import type { ModelOptions } from './models.ts';
import { ScheduleSimulator } from './schedule-simulator.ts';

export interface ScheduleOptions extends ModelOptions {
  /** The scenarios or faults to draw from, joined by commas. The default is `main`, which has all scenarios. */
  readonly faults?: string;
}

export function schedulesOf<Id extends string, Act, Kind extends AnyScenario>(
  kind: SystemKind<Act, Kind>,
  document: Input,
  options: ScheduleOptions,
): Schedules<Id, Kind> {
  removeOldOutputsAndCheckOptions('an arbitrary of schedules', options);
  const { draft = 'reference', faults = 'main', despiteLint = false } = options;
  const subjectUnder = (under: Input): SimulationInput => {
    const asked =
      kind.name === 'system' ? resolveInputs(under, {}) : resolveInputs(document, { draft: under as DraftInput });
    const subject = simulationInputFrom(asked.file, { ...asked, faults, despiteLint });
    if (subject.kind !== kind.name) throw usageError(`${asked.file} is a ${subject.kind}, not a ${kind.name}`);
    return subject;
  };
  const first: Input = kind.name === 'system' ? document : draft;
  const subject = subjectUnder(first);
  const simulators = new Map([[first, new ScheduleSimulator(subject)]]);
  const simulatorOf = (under = first): ScheduleSimulator => {
    const simulator = simulators.get(under) ?? new ScheduleSimulator(subjectUnder(under));
    simulators.set(under, simulator);
    return simulator;
  };
  return new Schedules(simulatorOf, subject.scenarios as readonly Kind[], kind.scenario);
}
