/** This file writes a trace in the NDJSON format that `finality check` reads: a header, and then one observation on each line. */
import { type Observation, TRACE_FORMAT, TRACE_VERSION } from '../../../model/observation.ts';

export interface NamedDraft {
  readonly name: string;
  /** A draft that a user has written in a file has this field. `from` names the built-in draft that the file changes. */
  readonly written?: { readonly from: string };
}

export function traceLines(draft: NamedDraft, trace: readonly Observation[]): readonly string[] {
  /** A reader of the trace may not have the draft's file, so the header names the built-in draft, whose switches the monitors need. */
  const origin = draft.written === undefined ? { draft: draft.name } : { draft: draft.written.from, file: draft.name };
  // `complete` promises that the trace leaves out no message, answer or alert.
  const header = { format: TRACE_FORMAT, version: TRACE_VERSION, ...origin, complete: true };
  return [header, ...trace].map((line) => JSON.stringify(line));
}
