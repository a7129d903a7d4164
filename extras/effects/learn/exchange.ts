/**
 * Defines the recording from which the effects file of a server is drafted: the requests of a client, each with its response. `har.ts` reads one from a
 * browser's file, `openapi.ts` makes one up from a document, and `draft-runs.ts` records one by watching a real client.
 */

import type { RawRequest } from '../../../conformance/harness/mocks/request.ts';
import type { ServerResponseData } from '../drivers/client.ts';

export interface RecordedExchange {
  readonly request: RawRequest;
  readonly answer: ServerResponseData;
  /** True if the request is known to begin another order. */
  readonly isFirst?: boolean;
  /** True if something changed at a provider while the request was open, perhaps by the work of an earlier request. */
  readonly hasEffect?: boolean;
}

export interface Recording {
  readonly exchanges: readonly RecordedExchange[];
  /** Lines for the draft's `guessed`, on what the source had and the exchanges do not. */
  readonly notes: readonly string[];
  /** The `{order}` that the client was given. */
  readonly order?: string;
  /** True if a person has made the recording in a browser, so that its names and addresses may be real. */
  readonly mayBePersonal?: boolean;
  /** Paths at which the server may take webhooks. */
  readonly hooks?: readonly string[];
}

/** Joins names for a message: the first eight distinct ones, and the number of the others. */
export function shortListOf(all: readonly string[]): string {
  const names = [...new Set(all)];
  return names.length > 8 ? `${names.slice(0, 8).join(', ')} and ${names.length - 8} more` : names.join(', ');
}
