/**
 * The type of a case of the sink suite. `CaseRow` adds its `id`, its `title`, and the `hint` that a failure prints. A case may rely on the contract
 * and the clauses, but never on which sink it tests.
 */
import type { CaseRow } from '../../../harness/role.ts';
import type { Rule } from '../../contract/rules.ts';
import type { Trial } from '../../trial.ts';
import type { Need } from './needs.ts';
import { type CaseSteps, StepRunner } from './step-runner.ts';

export interface SinkCase extends CaseRow {
  /** The rules that the case tests. */
  readonly clauses: readonly Rule[];
  /** The sinks that the case is for: those that cannot prepare, or those that can compensate. By default, those that can prepare. */
  readonly profile?: 'mitigation' | 'compensation';
  /**
   * Turns the monitors of the properties off. It is for behaviour that the draft does not require, or that the monitors would misread.
   */
  readonly withoutMonitors?: true;
  /** The user's sink starts with a system clock that the case can move (`process-time.ts`). */
  readonly movesProcessClock?: true;
  /** The case does not apply to a sink that lacks one of these. */
  readonly needs?: readonly Need[];
  /** The set-up. `given`, `steps` and `ends` run in this order, and differ only for the reader. */
  readonly given?: CaseSteps;
  /** The steps under test, with the checks on the way. */
  readonly steps: CaseSteps;
  /** The checks of the outcome. */
  readonly ends?: CaseSteps;
}

export const runSinkCase = ({ given = [], steps, ends = [] }: SinkCase, trial: Trial): Promise<void> =>
  new StepRunner(trial).run([given, steps, ends]);
