/** A trace as NDJSON lines: the header, then one observation a line, members in the order in which machines say them. */
import { type Observation, TRACE_FORMAT, TRACE_VERSION } from '../../model/observation.ts';

/** `written`: of a draft file that says more than a name can; `from` is the draft that it starts from. */
export interface NamedDraft {
  readonly name: string;
  readonly written?: { readonly from: string };
}

export function traceLines(draft: NamedDraft, trace: readonly Observation[]): readonly string[] {
  /** A reader of the trace needs the readings of the draft and may not have its file. */
  const said = draft.written === undefined ? { draft: draft.name } : { draft: draft.written.from, file: draft.name };
  const header = { format: TRACE_FORMAT, version: TRACE_VERSION, ...said, complete: true };
  return [header, ...trace].map((line) => JSON.stringify(line));
}
