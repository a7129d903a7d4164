/**
 * What a traced program writes to its log, as one line of JSON for each entry. `node-tracer.ts` and `sitecustomize.py` write the entries, and
 * `source-log.ts` reads them, so all three must agree on these fields.
 */

import type { Column, TypedValue } from '../stores/values.ts';

/** A place in the user's code. The path is absolute. */
export interface Frame {
  readonly file: string;
  readonly line: number;
  readonly column?: number | undefined;
}

/** The program is about to write to its connection from this port. It has no frames if it does not know the line. */
export interface SendEntry {
  readonly type: 'send';
  readonly port: number;
  /** The innermost comes first. */
  readonly frames: readonly Frame[];
  /** The frames count until the next entry of the port, and not only for one statement. */
  readonly lasts?: boolean;
}

/** SQLite has no connection that a relay could watch, so the program itself tells what it has executed there. */
export interface SqliteEntry {
  readonly type: 'sqlite';
  /** Only the statement of an iterator has it. Its rows after the first are entries of the type `further row`. */
  readonly id?: string | undefined;
  readonly connection: string;
  /** The statement, with its parameters filled in, or with `$1` for the first of `parameters`. */
  readonly text: string;
  readonly parameters?: readonly TypedValue[];
  readonly isInTransaction: boolean;
  readonly frames: readonly Frame[];
  /** The code of the error, if it has failed. */
  readonly error?: string;
  readonly changedRows?: number;
  returnedRows?: number;
  readonly firstRow?: readonly Column[];
}

/** Each traced process writes `start` once, by which the harness knows that tracing works. */
export type SourceLogEntry =
  SendEntry | SqliteEntry | { readonly type: 'further row'; readonly id: string } | { readonly type: 'start' };

/** The variable in which a process of Node gets the path of the log. */
export const LOG_VARIABLE = 'FINALITY_SOURCE_LOG';
/** An entry has at most this many frames. `sitecustomize.py` has the same number. */
export const MOST_FRAMES = 4;
