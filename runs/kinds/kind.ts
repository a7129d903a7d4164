/** Defines `ModelKind`, the record through which every command handles a kind of model, such as a composite or a saga. `index.ts` lists the records. */

import type { LintFinding } from '../../properties/lint/finding.ts';
import type { Property } from '../../properties/property.ts';
import type { Remark } from '../../properties/results/remarks/index.ts';
import type { TestForm } from '../../properties/results/test-form.ts';
import type { SystemKind } from '../../sims/run/systems/kind.ts';
import type { AnyScenario, System } from '../../sims/system.ts';
import type { FamilyExamples } from '../authors/mutations/examples.ts';
import type { ReadingOptions } from '../inputs/composite-file.ts';
import type { FileWarnings } from '../inputs/drafts/file-details.ts';
import type { Searches } from './searches.ts';

export interface SimulationInput {
  /** The name by which plans and records know the engine and the kind of act. */
  readonly kind: SystemKind['name'];
  /** The machines and the properties. */
  readonly system: System;
  /** The one transaction that they carry out. */
  readonly act: unknown;
  /** The faults under which they do. */
  readonly scenarios: readonly AnyScenario[];
  /** What reading the document has found. */
  readonly remarks?: readonly Remark[];
}

export interface SimulationOptions extends ReadingOptions {
  readonly draft: string;
  readonly faults: string;
}

/** What a record, a saved failure or a queued job says of its system. */
export interface RecordedSystem {
  readonly kind: SystemKind['name'] | undefined;
  /** The name of a built-in draft or of a file, and the draft's definition if it was given as a value. */
  readonly draft: string;
  readonly definition: object | undefined;
  /** The transactions that were run. */
  readonly acts: readonly unknown[];
  /** The name that the system had in a saved failure. */
  readonly foundIn: string | undefined;
}

export interface FamilyDrafts extends FamilyExamples {
  /** How the names of its documents end. */
  readonly extension: string;
  /** The act for which `draft show` draws the machines. */
  shownAct(): unknown;
}

export interface Lint {
  readonly rules: readonly {
    readonly id: string;
    readonly level: LintFinding['level'];
    readonly clauses: readonly string[];
  }[];
  /** The findings, and the draft to which the document was held. */
  check(
    file: string,
    draft: string,
  ): { readonly findings: readonly LintFinding[]; readonly draft: { readonly name: string } };
}

export interface ModelKind {
  /** The kind's name in messages, as in "--draft would do nothing for …". */
  readonly nameInMessages: string;
  /** The names by which plans and records know its systems. */
  readonly recordedAs: readonly SystemKind['name'][];
  /** Whether a command's FILE and `--draft` ask for this kind. */
  accepts(file: string, draft: string): boolean;
  /** The options of `sim` that would do nothing for this kind, and are refused. */
  readonly optionsRefusedBySim: readonly string[];
  simulation(file: string, options: SimulationOptions): SimulationInput;
  /** Says what the runs of a campaign could not have found. */
  blindSpotsAfterCampaign?(system: System, runs: number, hasFailures: boolean): readonly Remark[];
  /** What reading the file of the system's draft has found. The default is what `FILE_DETAILS_BY_DRAFT` has of that draft. */
  fileOf?(system: System): FileWarnings | undefined;
  recordedSystem(recorded: RecordedSystem): System;
  /** Returns the normal form of the test, which a policy stores. The default is the form of the system's draft. */
  formOf?(system: System): TestForm | undefined;
  readonly lint?: Lint;
  /** For a kind whose drafts are a family. */
  readonly drafts?: FamilyDrafts;
  /** Properties that its engine adds to those of a model. */
  readonly builtInProperties?: readonly Property[];
  searches(): Promise<Searches>;
  /** For the help of `verify`, if `--allow` has other names than for a composite. */
  readonly allowHelp?: string;
}
