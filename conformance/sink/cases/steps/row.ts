/** A directed case as a row. Cases know the contract and the clauses, never a sink's name. */
import type { CaseRow } from '../../../harness/role.ts';
import type { Rule } from '../../contract/rules.ts';
import type { Trial } from '../../trial.ts';
import type { Need } from './needs.ts';
import { Player, type Steps } from './player.ts';

export interface Row extends CaseRow {
  readonly clauses: readonly Rule[];
  /** Of a sink that cannot prepare, or of any with the capability `compensation`; absent: of one that can prepare. */
  readonly profile?: 'mitigation' | 'compensation';
  /** No property judges the trace: for cases about what is no MUST, or what the monitors cannot tell apart. */
  readonly unwatched?: true;
  /** The case does not apply to a sink that lacks one of these. */
  readonly needs?: readonly Need[];
  /** Where the story begins. */
  readonly given?: Steps;
  /** What happens, and what must be so on the way. */
  readonly steps: Steps;
  /** What must come of it. */
  readonly ends?: Steps;
}

export const playRow = ({ given = [], steps, ends = [] }: Row, trial: Trial): Promise<void> =>
  new Player(trial).play([given, steps, ends]);
