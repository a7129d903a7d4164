/**
 * Declares the options of `prove` for all kinds of model. The prover builds an inductive invariant from *views*: a view is the state of one
 * participant together with the state that all participants share.
 */

import { usageError } from '../input-error.ts';
import type { Count } from '../inputs/documents.ts';
import type { DraftInput, Input } from './given.ts';
import type { RunOptions } from './outcome.ts';
import type { WarningOptions } from './warning-rules.ts';

export interface ProveOptions extends RunOptions, WarningOptions {
  /** The draft whose rules the model follows: a name, a file, or what `defineDraft` returns. The default is `reference`. */
  readonly draft?: DraftInput;
  /** A composite, for its profile and its rule for which children must prepare; a delegated task; or a protocol of one's own. */
  readonly document?: Input;
  /** The faults, joined by commas, or `none`. Each may happen any number of times. */
  readonly allow?: string;
  /** Whether an access to the log is one step (`atomic`), or three (`split`): the request, the effect and the reply. */
  readonly logAccess?: 'atomic' | 'split';
  /** Give up an invariant that has more views than this. A view is one participant's state with the shared state. */
  readonly maxViews?: Count;
  /** Seeded runs under the same faults, which cross-check the proof; 0: none. */
  readonly runs?: Count;
  /** Also write the transition tables of a draft of composites to this file, for an independent checker. */
  readonly tables?: string;
  /** Go on with a document that the lint refuses. */
  readonly despiteLint?: boolean;
}

/** Options that only a composite has. */
export const OPTIONS_ONLY_FOR_COMPOSITES: readonly string[] = ['allow', 'logAccess', 'despiteLint'];

export function refuseProof(what: string, why: string): never {
  throw usageError(`${what} cannot be proved: ${why}. finality verify checks it up to a bound`);
}
