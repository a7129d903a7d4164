/**
 * Prints the record of one run in a format that the user has named. Each format is a pure function in its own file, and takes its checks from
 * `judged-checks.ts`, so that all formats agree on the verdict.
 */

import type { TextColours } from '../colours.ts';
import { type PageAssets, runPage } from '../html/index.ts';
import type { RunRecord, RunTimings } from '../run/record.ts';
import { annotations } from './annotations.ts';
import { ctrf } from './ctrf.ts';
import { implementationStatus } from './implementation-status.ts';
import { runJson } from './json.ts';
import { junit } from './junit.ts';
import { markdown } from './markdown.ts';
import { type ClauseText, sarif } from './sarif.ts';
import { runText } from './text.ts';

export const RUN_FORMATS = [
  'text',
  'html',
  'json',
  'junit',
  'ctrf',
  'sarif',
  'markdown',
  'annotations',
  'implementation-status',
] as const;
export type RunFormat = (typeof RUN_FORMATS)[number];

/** What the formats need besides the record. The caller passes these in, because this folder reads no file and imports no registry. */
export interface FormatContext {
  /** The colours of the format `text`. */
  readonly paint: TextColours;
  /** If true, the format `text` shows every step and fact. */
  readonly isVerbose?: boolean;
  /** The formats `text` and `html` say that the record is outdated. */
  readonly whyOutdated?: string | undefined;
  readonly clauseText: ClauseText;
  /** The clauses that a property judges. */
  readonly clausesOf: (property: string) => readonly string[];
  /** Explains the id of a property, a clause or an error in one sentence. */
  readonly meaningOf: (code: string) => string | undefined;
  readonly pageAssets: () => PageAssets;
}

export function formatted(
  format: RunFormat,
  run: RunRecord,
  envelope: RunTimings | null,
  { paint, isVerbose, whyOutdated, clauseText, clausesOf, meaningOf, pageAssets }: FormatContext,
): string {
  switch (format) {
    case 'text':
      return runText(run, envelope, paint, isVerbose, whyOutdated);
    case 'html':
      return runPage(run, { assets: pageAssets(), meaningOf, clausesOf, envelope, whyOutdated });
    case 'json':
      return runJson(run, envelope);
    case 'junit':
      return junit(run, envelope);
    case 'ctrf':
      return ctrf(run, envelope);
    case 'sarif':
      return sarif(run, clauseText);
    case 'markdown':
      return markdown(run, envelope);
    case 'annotations':
      return annotations(run);
    case 'implementation-status':
      return implementationStatus(run);
  }
}
