/** What every source of a server's draft gives: the requests of a client, with their answers. */

import type { RawRequest } from '../../../conformance/harness/mocks/request.ts';
import type { Answer } from '../drivers/client.ts';

export interface Exchange {
  readonly request: RawRequest;
  readonly answer: Answer;
  /** It is known to begin another order. */
  readonly isFirst?: boolean;
  /** Something changed at a provider while it was open, perhaps by the work of an earlier request. */
  readonly hasEffect?: boolean;
}

export interface Recording {
  readonly exchanges: readonly Exchange[];
  /** What the source had and the exchanges do not, for `guessed`. */
  readonly notes: readonly string[];
  /** The `{order}` that the client was given. */
  readonly order?: string;
  /** A person has made it in a browser, so its names and addresses may be real. */
  readonly mayBePersonal?: boolean;
  /** Paths at which the server may take webhooks. */
  readonly hooks?: readonly string[];
}

/** A list that stays readable however long it is. */
export function someOf(all: readonly string[]): string {
  const names = [...new Set(all)];
  return names.length > 8 ? `${names.slice(0, 8).join(', ')} and ${names.length - 8} more` : names.join(', ');
}
