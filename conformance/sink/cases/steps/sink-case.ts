/** A directed case as a row. Cases know the contract and the clauses, never a sink's name. */
import type { CaseRow } from '../../../harness/role.ts';
import type { Rule } from '../../contract/rules.ts';
import type { Trial } from '../../trial.ts';
import type { Need } from './needs.ts';
import { StepRunner, type Steps } from './step-runner.ts';

export interface SinkCase extends CaseRow {
  readonly clauses: readonly Rule[];
  /** Of a sink that cannot prepare, or of any with the capability `compensation`; absent: of one that can prepare. */
  readonly profile?: 'mitigation' | 'compensation';
  /** No property judges the trace: for cases about what is no MUST, or what the monitors cannot tell apart. */
  readonly withoutMonitors?: true;
  /** The case does not apply to a sink that lacks one of these. */
  readonly needs?: readonly Need[];
  /** Where the story begins. */
  readonly given?: Steps;
  /** What happens, and what must be so on the way. */
  readonly steps: Steps;
  /** What must come of it. */
  readonly ends?: Steps;
}

export const runSinkCase = ({ given = [], steps, ends = [] }: SinkCase, trial: Trial): Promise<void> =>
  new StepRunner(trial).run([given, steps, ends]);
