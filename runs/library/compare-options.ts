/**
 * Declares the options and the outcome of `compare`, which checks what a changed draft breaks. They stand apart from `compare.ts`, so that the
 * code for each kind of model can import them. A *departure* is a rule, other than a claim, that the change violates.
 */

import type { ComparisonResult } from '../../properties/results/result.ts';
import type { Count } from '../inputs/documents.ts';
import type { SettingOptions } from '../inputs/settings.ts';
import type { Outcome, RunOptions } from './outcome.ts';
import type { SinkOptions } from './sink-on-vectors.ts';
import type { WarningOptions } from './warning-rules.ts';
import type { WorkerOptions } from './work.ts';

type OfSink = Omit<SinkOptions, keyof RunOptions>;

export interface CompareOptions extends RunOptions, WarningOptions, WorkerOptions, SettingOptions, OfSink {
  /** The required children of a composite in the first searches. The default is 2. */
  readonly children?: Count;
  /** Only these faults, joined by commas. */
  readonly allow?: string;
  /** The departures that you mean, joined by commas: ids of rules, or `dishonest-coordinator`. */
  readonly accept?: string;
  /** For drafts of the delegation gate or of sagas: the file of a task or a workflow. */
  readonly on?: string;
  /** The limit of each search. */
  readonly maxStates?: Count;
  /** Also list the shortest scripts after which the children of the two drafts differ. */
  readonly vectors?: boolean;
  /** Also run those scripts on this sink. */
  readonly sink?: string;
  /** Receives each part of the report as soon as it is known. The `text` of the outcome then has only the rest. */
  readonly onText?: (text: string, part: 'change' | 'answer' | 'run') => void;
  /** Is called before the work if all searches are short, so that a program can tune its process for them. */
  readonly onShortSearches?: () => void;
}

export interface Comparison extends Outcome<ComparisonResult> {
  /** The content of the failure file of each run that the result shows, which `replay` takes. */
  readonly failures: readonly { readonly id: string; readonly property: string }[];
}

/** The default of `maxStates` for drafts. A user-defined system has a higher limit. */
export const MAX_STATES = 200_000;
