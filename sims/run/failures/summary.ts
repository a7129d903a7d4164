/** This file puts a counterexample into words for a report: the violated rule, the steps that led to it, and the command that replays it. */
import { shellWordOfDraftName } from '../../../model/shell-word.ts';
import type { Property, PropertyId } from '../../../properties/property.ts';
import type { FailureSummary, ScheduleStep } from '../../../properties/results/result.ts';
import { scheduleOf, violationLines } from '../../../properties/sentences.ts';
import type { System } from '../../system.ts';
import { type RunViolation, type SimulatedRunRecord, traceUntilViolation } from '../run.ts';
import type { RunCounterexample } from '../shrinking/shrink.ts';
import type { SavedRunFailure } from './failure.ts';

/** `runIndex` is the index in its campaign of the run that has found the violation, or null if no campaign has. */
export function summaryOf(
  system: System,
  { run, violation }: Pick<RunCounterexample, 'run' | 'violation'>,
  runIndex: number | null,
  failure: Pick<SavedRunFailure, 'id' | 'steps'>,
): FailureSummary {
  const { rule, clauses } = propertyOf(system, violation.property);
  /** A failure file may not load a user's draft file by itself, so the command has to name that file. */
  const draftOption = system.replayedUnder === null ? '' : ` --draft ${shellWordOfDraftName(system.replayedUnder)}`;
  return {
    id: failure.id,
    property: violation.property,
    rule,
    clauses,
    draft: system.name,
    scenario: run.scenario.name,
    ...violationInWords(system, run, violation),
    steps: failure.steps,
    replay: `finality replay ${failure.id}${draftOption}`,
    run: runIndex,
  };
}

interface ViolationInWords {
  /** These sentences name the observation that completed the violation, and the earlier observation that it conflicts with. */
  readonly seen: readonly string[];
  /** The schedule has one line for each registry step up to the violation. */
  readonly schedule: readonly ScheduleStep[];
}

export function violationInWords(system: System, run: SimulatedRunRecord, violation: RunViolation): ViolationInWords {
  const property = propertyOf(system, violation.property);
  const trace = traceUntilViolation(run, violation);
  // A scenario may run several copies of the act, and each step must then name its copy.
  const hasSeveralActs = system.concurrentCopies(run.scenario) > 1;
  return {
    seen: violationLines(property, trace, ({ at }) => ` at ${at} ms`, hasSeveralActs),
    schedule: scheduleOf(trace, hasSeveralActs),
  };
}

export function propertyOf(system: Pick<System, 'properties'>, id: PropertyId): Property {
  const property = system.properties.find((each) => each.id === id);
  if (property === undefined) throw new RangeError(`no property ${id}`);
  return property;
}
