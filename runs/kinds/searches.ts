/**
 * Defines what `verify`, `prove`, `compare`, `replay` and `explore` need of a kind of model. Only those commands load the engines behind these interfaces. A
 * `SavedPath` is a counterexample that the model checker has saved, and `InterruptibleWork` is a generator that yields its progress.
 */

import type * as z from 'zod';
import type { TablesFile } from '../../model/composite/tables-file.ts';
import { type Parsed, parsed, refused } from '../../model/input.ts';
import { problemsOfZodIssues } from '../../model/json/schema-problems.ts';
import type { Observation } from '../../model/observation.ts';
import type { Remark } from '../../properties/results/remarks/index.ts';
import type { ReplayResult } from '../../properties/results/result.ts';
import type { TestForm } from '../../properties/results/test-form.ts';
import type { PlanOf } from '../../reports/policy/plan-members.ts';
import type { ExplorerInput } from '../../sims/model-checker/explorer/explorable.ts';
import type { SavedPath } from '../../sims/model-checker/explorer/saved-path.ts';
import type { SearchSizeLimits, VerificationOutput } from '../../sims/model-checker/verification-result.ts';
import type { ProverInput } from '../../sims/prover/provable.ts';
import type { System } from '../../sims/system.ts';
import type { DraftChange } from '../authors/comparison/comparison.ts';
import type { FamilyComparison } from '../authors/comparison/family-plan.ts';
import type { Pair } from '../authors/comparison/options.ts';
import type { StopAndProgressCallbacks } from '../authors/judge/plan.ts';
import type { VerifiedChange } from '../authors/verification/change.ts';
import type { Proved } from '../authors/verification/proof.ts';
import type { FileWarnings } from '../inputs/drafts/file-details.ts';
import type { CompareOptions, Comparison } from '../library/compare-options.ts';
import type { ResolvedInputs } from '../library/given.ts';
import type { ProveOptions } from '../library/prove-options.ts';
import type { VerifyOptions, VerifySettings } from '../library/verify-options.ts';

export interface PreparedVerification {
  /** What the record says was asked. */
  readonly plan: PlanOf<'verification'>;
  /** The normal form of the test, which a policy stores. */
  readonly test?: TestForm | undefined;
  /** What is explored, in words. */
  readonly model?: string;
  verify(control: StopAndProgressCallbacks): Promise<VerificationOutput>;
  /** What the reader of the file has found: the mistakes that keep a handler from being checked. */
  readonly unchecked?: readonly string[] | undefined;
  readonly file?: FileWarnings | undefined;
  /** Adjusts the result of the search before it is reported and saved. */
  readonly reported?: (verified: VerificationOutput) => VerificationOutput;
}

/** Reads the model, and prepares its search. */
export type Verifier = (
  settings: VerifySettings,
  limits: SearchSizeLimits,
) => PreparedVerification | Promise<PreparedVerification>;

/** `provable` is the prover's input. A policy stores `faults` and `test`, and demands the same of later runs. */
export interface PreparedProof {
  readonly provable: ProverInput;
  readonly faults: readonly string[];
  readonly test: TestForm | undefined;
  readonly file?: FileWarnings | undefined;
  /** Only a draft of composites can be written as tables. */
  readonly tables?: () => TablesFile;
  readonly change?: VerifiedChange;
  /** Wraps the proof, for a model that may need a second one. */
  readonly around?: (prove: (provable: ProverInput) => Promise<Proved>) => Promise<Proved>;
}

/** What a saved path is replayed on: the specialised model checker (`explorable`), or a system of the generic engine (`open`). */
export type PathReplayModel =
  | { readonly explorable: ExplorerInput }
  | { readonly open: System; replayed(): { readonly result: ReplayResult; readonly trace: readonly Observation[] } };

export const isOfGenericEngine = ({ setting }: SavedPath): boolean => setting.engine === 'open';

export const refusedAsOtherKindOfModel = ({ name }: System): Parsed<never> =>
  refused(
    '/draft',
    `${name} is of another kind of model than this failure`,
    'name a draft of the model in which it was found',
  );

export interface AskedComparison {
  /** The names of the baseline and of the changed draft. */
  readonly a: string;
  readonly b: string;
  /** The document on which they are compared. The default is one of each kind. */
  readonly on: string | undefined;
  readonly allow: string | undefined;
}

export type ComparedFamily = FamilyComparison & {
  readonly change: DraftChange;
  /** What reading the document of `--on` has found. */
  readonly remarks?: readonly Remark[];
};

export interface Searches {
  /** Refuses the options that would do nothing for this kind. */
  verifier(asked: ResolvedInputs, options: VerifyOptions): Verifier;
  /** Refuses a model that cannot be proved. */
  proof(asked: ResolvedInputs, options: ProveOptions): PreparedProof | Promise<PreparedProof>;
  /** `system` is the one that was asked for, which may be of another kind. */
  replayModelOf(saved: SavedPath, system: System): Parsed<PathReplayModel> | Promise<Parsed<PathReplayModel>>;
  /** For a kind with a family of drafts. */
  comparison?(asked: AskedComparison): ComparedFamily;
  /** Only for user-defined models. Returns undefined if neither name is a system. */
  ownComparison?(
    names: Pair<string>,
    mostStates: number | undefined,
    options: CompareOptions,
  ): Promise<Comparison> | undefined;
}

/** Reads the setting of a failure file, and makes the model checker's state space for it. */
export function replayModelOfSetting<Setting>(
  schema: z.ZodType<Setting>,
  { setting }: SavedPath,
  explorableOf: (setting: Setting) => ExplorerInput,
): Parsed<PathReplayModel> {
  const read = schema.safeParse(setting);
  if (!read.success) return { ok: false, problems: problemsOfZodIssues(read.error.issues, setting) };
  return parsed({ explorable: explorableOf(read.data) });
}
