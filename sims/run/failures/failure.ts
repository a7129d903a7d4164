/**
 * This file makes the content of a failure file from a counterexample. A failure file lets another person repeat a violation on another
 * machine. Its choices determine the run. It also has the recorded steps, so that a replay can notice when it takes another path.
 */
import * as z from 'zod';
import { actDigest } from '../../../model/composite/digest.ts';
import type { Observation } from '../../../model/observation.ts';
import type { PropertyId } from '../../../properties/property.ts';
import type { AnyScenario, System } from '../../system.ts';
import { choiceSequenceSchema } from '../choices.ts';
import type { SimulatedRunRecord } from '../run.ts';
import type { RunCounterexample } from '../shrinking/shrink.ts';

/** The longest observation is `composite.issued`, which may name 256 children of 128 characters each. */
const MAX_LINE_LENGTH = 65_536;

/** A recorded step has its time, its stimulus, and in `showed` one line for each of its observations. */
const recordedStepSchema = z.strictObject({
  at: z.int().min(0),
  stimulus: z.string().max(512),
  showed: z.array(z.string().max(MAX_LINE_LENGTH)).max(4096),
});
export type RecordedStep = z.infer<typeof recordedStepSchema>;

/** These are the schemas of the fields that the failure files of all systems share. `failure-file.ts` adds the other fields. */
export const failureFields = {
  id: z.string().regex(/^[A-Za-z0-9-]{1,64}$/),
  draft: z.string().max(1024),
  steps: z.int().min(0),
  tape: choiceSequenceSchema,
  recorded: z.array(recordedStepSchema).max(1_000_001),
};

export interface SavedRunFailure<Act = unknown, Scenario extends AnyScenario = AnyScenario> {
  readonly format: string;
  readonly version: number;
  /** The id consists of the property and a digest of the run's input, as in `T1-b0d818600a`. */
  readonly id: string;
  readonly draft: string;
  readonly property: PropertyId;
  /** This is the number of registry steps up to the violation. */
  readonly steps: number;
  readonly act: Act;
  readonly scenario: Scenario;
  /** The run's choice sequence. */
  readonly tape: z.infer<typeof choiceSequenceSchema>;
  /** The recorded steps end with the observation that completed the violation. */
  readonly recorded: readonly RecordedStep[];
}

const DIGEST_LENGTH_IN_ID = 10;

export function failureOf<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  { run, violation, length }: RunCounterexample<Act, Scenario>,
): SavedRunFailure<Act, Scenario> {
  const { act, scenario, tape } = run;
  const identity = { draft: system.name, property: violation.property, act, scenario, tape };
  const digest = actDigest(identity as never).slice('sha256:'.length);
  return {
    ...system.failureFile,
    id: `${violation.property}-${digest.slice(0, DIGEST_LENGTH_IN_ID)}`,
    draft: system.name,
    property: violation.property,
    steps: length.steps,
    act,
    scenario,
    tape: Object.fromEntries(Object.entries(tape).map(([point, choices]) => [point, [...choices]])),
    recorded: recordedSteps(run, violation.at),
  };
}

/** Returns the steps of a run as a failure file has them, up to and including the observation whose `seq` is `lastSeq`. */
export function recordedSteps(
  run: Pick<SimulatedRunRecord, 'trace' | 'steps'>,
  lastSeq: number,
): SavedRunFailure['recorded'] {
  return run.steps
    .filter((step) => step.from <= lastSeq)
    .map((step) => ({
      at: step.at,
      stimulus: step.stimulus,
      showed: run.trace.slice(step.from, Math.min(step.to, lastSeq + 1)).map(observationLine),
    }));
}

/** Returns an observation as JSON with sorted keys, and without its index, time and cause. Equal observations thus give equal lines. */
export function observationLine({ seq: _seq, at: _at, cause: _cause, ...content }: Observation): string {
  const sortedFields = Object.entries(content).sort(([one], [other]) => (one < other ? -1 : 1));
  return JSON.stringify(Object.fromEntries(sortedFields));
}
