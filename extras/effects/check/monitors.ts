/**
 * Four rules are those of sagas, so the monitors of `properties/saga` decide them. A monitor reads observations such as "a step
 * took effect" or "the saga reported success". So an account is turned into a small saga with one step. Two charges after a
 * reported success become: step.committed, step.committed, saga.closed. The monitor of SAGA-DOUBLE rejects that.
 *
 * The saga is made from the final counts, and not from each call, because a program may repair on its way what it did wrong.
 */

import { Recorder } from '../../../conformance/harness/runner/recorder.ts';
import { REFERENCE_SWITCHES } from '../../../model/composite/switches.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import { monitorSettingsFor, type PropertyId } from '../../../properties/property.ts';
import { property } from '../../../properties/registry.ts';
import { countsOf } from '../history/counts.ts';
import type { Account } from './accounts.ts';

export type SagaRule = 'SAGA-DOUBLE' | 'SAGA-PHANTOM' | 'SAGA-SUCCESS' | 'SAGA-LEAK';

/** An observation, and the step of the saga that it is about. */
export type SagaStepObservation = readonly [body: ObservationBody, step?: string];

/** These settings make the monitors use the reference reading of the rules, and treat the observations as a complete run. */
const MONITOR_SETTINGS = { ...monitorSettingsFor(REFERENCE_SWITCHES, 'harness'), isComplete: true };
/** In a saga, these observations come from the service that carries out a step, and all others from the coordinator. */
const BY_CHILD = /\.(committed|answered|resolved)$/;

/** Returns those of the properties that a saga with these steps violates. */
export function sagaPropertiesViolatedBy(
  properties: readonly PropertyId[],
  steps: readonly string[],
  observations: readonly SagaStepObservation[],
): readonly PropertyId[] {
  const recorder = new Recorder(properties.map(property), MONITOR_SETTINGS);
  const started: SagaStepObservation = [{ type: 'saga.started', steps: steps.map((step) => ({ step })) }];
  const ended: SagaStepObservation = [{ type: 'saga.ended', quiet: true }];
  for (const [body, step] of [started, ...observations, ended]) {
    const role = BY_CHILD.test(body.type) ? 'child' : 'coordinator';
    recorder.record(0, role, { compositeId: 'run', ...(step === undefined ? {} : { childId: step }) }, body);
  }
  return recorder.violations.map((violation) => violation.property);
}

const STEP = 'effect';
const times = (count: number, body: ObservationBody): readonly SagaStepObservation[] => Array(count).fill([body, STEP]);

/** Whether the account violates the rule. What is left, a doubled undo, and undos of nothing are checked as separate sagas. */
export function violatesSagaRule(
  rule: SagaRule,
  { changes, expected }: Pick<Account, 'changes' | 'expected'>,
): boolean {
  // These count the resources that are held, that are applied and that were undone again, and the undos of something that never happened.
  const { held, stands, undoneAgain, phantoms } = countsOf(changes);
  const committed = { type: 'step.committed' } as const;
  const reverted = { type: 'inverse.committed' } as const;
  /** A hold is a step that has taken effect in part, unless a hold is all that was asked for. */
  const whatIsLeft = [
    ...times(held, { ...committed, isPart: expected !== 'held' }),
    ...times(stands, committed),
    ...reportedEndOf(expected, stands > 0),
  ];
  const secondUndo = undoneAgain === 0 ? [] : [...times(1, committed), ...times(2, reverted)];
  const undosOfNothing = times(phantoms, reverted);
  return [whatIsLeft, secondUndo, undosOfNothing].some(
    (saga) => saga.length > 0 && sagaPropertiesViolatedBy([rule], [STEP], saga).length > 0,
  );
}

/** Returns the outcome that the saga reports. It reports none if nothing was promised, or if a hold may rightly be left. */
function reportedEndOf(expected: Account['expected'], isApplied: boolean): readonly SagaStepObservation[] {
  if (expected === 'open' || (expected === 'uncommitted' && !isApplied)) return [];
  const isSuccess = expected === 'stands' || expected === 'held' || (expected === 'settled' && isApplied);
  return [[{ type: 'saga.closed', state: isSuccess ? 'success' : 'compensated' }]];
}
