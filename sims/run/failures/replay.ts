/**
 * This file gives the verdict of `finality replay`. The caller has run the choices of a failure file again, perhaps under a repaired
 * draft. The new run is compared with the recorded steps, and the first difference decides what the replay can show:
 *
 * - If a party reacts differently, or has other timers, the draft has changed. The properties then say whether the failure is fixed.
 * - If the simulator acts differently although all parties have reacted as recorded, the simulator or the file has changed. The choices
 *   no longer mean the same schedule, so the replay has *diverged*, and says nothing about the draft.
 */
import { registrySteps } from '../../../properties/registry-steps.ts';
import type { ReplayResult } from '../../../properties/results/result.ts';
import type { System } from '../../system.ts';
import { type RunViolation, type SimulatedRunRecord, traceUntilViolation } from '../run.ts';
import { failureTimeline } from '../timeline/failure-timeline.ts';
import { type RecordedStep, recordedSteps, type SavedRunFailure } from './failure.ts';
import { comparedLinesOf } from './migration.ts';
import { propertyOf, violationInWords } from './summary.ts';

export type Replayed =
  | { readonly verdict: 'FIXED' }
  | { readonly verdict: 'STILL FAILS'; readonly violation: RunViolation }
  /** `step` counts the recorded steps from 1. */
  | { readonly verdict: 'DIVERGED'; readonly step: number; readonly expected: string; readonly got: string };

export type ReplayRules = Pick<System, 'name' | 'replayedUnder' | 'properties' | 'isRequired' | 'ownsStimuli'>;

/** Returns the verdict on `run`, which the caller has made from the failure's choices under `system`. */
export function checkReplay(
  failure: Pick<SavedRunFailure, 'draft' | 'property' | 'recorded'>,
  system: ReplayRules,
  run: Pick<SimulatedRunRecord, 'trace' | 'steps' | 'violations'>,
): Replayed {
  const difference = firstDifference(failure.recorded, recordedSteps(run, run.trace.length));
  /** The draft may have been repaired if it is another one, or if it comes from a file (`replayedUnder`), which may have been edited since. */
  const mayBeRepaired = system.name !== failure.draft || system.replayedUnder !== null;
  if (difference !== undefined && isOfSimulator(difference, system) && !(mayBeRepaired && isOfTimer(difference))) {
    const { step, expected, got } = difference;
    return { verdict: 'DIVERGED', step, expected, got };
  }
  /** A schedule that no longer violates the recorded property, but another required one, is not fixed. */
  const required = run.violations.filter(({ property }) => system.isRequired(propertyOf(system, property)));
  const violation = run.violations.find(({ property }) => property === failure.property) ?? required[0];
  return violation === undefined ? { verdict: 'FIXED' } : { verdict: 'STILL FAILS', violation };
}

interface Difference {
  readonly kind: 'stimulus' | 'observation';
  readonly step: number;
  readonly expected: string;
  readonly got: string;
}

function firstDifference(recorded: readonly RecordedStep[], replayed: readonly RecordedStep[]): Difference | undefined {
  const stimulusOf = ({ stimulus, at }: RecordedStep): string => `${stimulus} at ${at} ms`;
  for (const [index, recordedStep] of recorded.entries()) {
    const step = index + 1;
    const replayedStep = replayed[index];
    if (replayedStep?.stimulus !== recordedStep.stimulus || replayedStep.at !== recordedStep.at) {
      const got = replayedStep === undefined ? 'the end of the run' : stimulusOf(replayedStep);
      return { kind: 'stimulus', step, expected: stimulusOf(recordedStep), got };
    }
    const expectedLines = comparedLinesOf(recordedStep);
    const lines = comparedLinesOf(replayedStep);
    /** The recording stops at the violation, so its last step may lack observations that the replay has. */
    const lineCount = step === recorded.length ? expectedLines.length : Math.max(expectedLines.length, lines.length);
    for (let line = 0; line < lineCount; line++) {
      const [expected = 'nothing more', got = 'nothing more'] = [expectedLines[line], lines[line]];
      if (expectedLines[line] !== lines[line]) return { kind: 'observation', step, expected, got };
    }
  }
  return undefined;
}

/** The simulator makes the observations of these types. All other observations are reactions of a party. */
const TYPES_OF_SIMULATOR: readonly string[] = [
  'fault',
  'log.down',
  'log.up',
  'log.answered',
  'crashed',
  'restarted',
  'timer.fired',
  'decision.received',
];

/** No observation need show that a party starts or stops a timer, so such a change first shows when the timer is due. */
const isOfTimer = ({ kind, expected, got }: Difference): boolean =>
  kind === 'stimulus' && [expected, got].some((stimulus) => stimulus.startsWith('timer '));

function isOfSimulator({ kind, expected, got }: Difference, system: ReplayRules): boolean {
  /** In a user's own model, the draft also defines which events can happen, so another stimulus is a change of the draft. */
  if (kind === 'stimulus') return system.ownsStimuli !== true;
  return TYPES_OF_SIMULATOR.some((type) => [expected, got].some((line) => line.includes(`"type":"${type}"`)));
}

/** Adds to a replay's verdict all that its report shows. */
export function replayResult(
  failure: SavedRunFailure,
  system: System,
  run: SimulatedRunRecord,
  replayed: Replayed,
): ReplayResult {
  const violation = replayed.verdict === 'STILL FAILS' ? replayed.violation : undefined;
  const reported = violation?.property ?? failure.property;
  const { rule, clauses } = propertyOf(system, reported);
  return {
    verdict: replayed.verdict,
    id: failure.id,
    property: reported,
    rule,
    clauses,
    recordedDraft: failure.draft,
    draft: system.name,
    recordedSteps: failure.steps,
    steps: violation === undefined ? null : registrySteps(traceUntilViolation(run, violation)).length,
    ...(violation === undefined ? { seen: [], schedule: [] } : violationInWords(system, run, violation)),
    diverged:
      replayed.verdict === 'DIVERGED' ? { step: replayed.step, expected: replayed.expected, got: replayed.got } : null,
    alsoViolated: run.violations
      .map(({ property }) => property)
      .filter((property) => property !== reported && system.isRequired(propertyOf(system, property))),
    // `full` has all steps of the replay. After a divergence, `recorded` has those of the file for comparison.
    full: recordedSteps(run, run.trace.length),
    ...(replayed.verdict === 'DIVERGED' ? { recorded: [...failure.recorded] } : {}),
    ...(violation === undefined ? {} : { timeline: failureTimeline(system, run, violation) }),
  };
}
