/**
 * Declares the options of `verify`, the model checker, and their defaults. The code for each kind of model reads them as `VerifySettings`, and
 * calls `refuseVerifyOptionsExcept` with the options that it obeys. The comments of `VerifyOptions` are what users see in their editors.
 */

import type { Count } from '../inputs/documents.ts';
import type { SettingOptions } from '../inputs/settings.ts';
import { type DraftInput, type ResolvedInputs, refuseOptionsWithoutEffect } from './given.ts';
import type { RunOptions } from './outcome.ts';
import type { WarningOptions } from './warning-rules.ts';

export interface VerifyOptions extends RunOptions, WarningOptions, SettingOptions {
  /** The draft whose rules the model follows: a name, a file, or what `defineDraft` returns. The default is `reference`. */
  readonly draft?: DraftInput;
  /** Required children of a composite, or participants of a protocol. */
  readonly children?: Count;
  /** All that may go wrong, joined by commas, or `none`. */
  readonly allow?: string;
  /** With 2, a second composite under the same id has the same children at the same sinks. The default is 1. */
  readonly composites?: Count;
  /** Whether an access to the log is one step (`atomic`), or three (`split`): the request, the effect and the reply. */
  readonly logAccess?: 'atomic' | 'split';
  /** Which schedules are searched first: those with the fewest steps (the default), with the fewest registry steps, or the newest. */
  readonly order?: 'steps' | 'registry' | 'depth';
  /** Stop after this many states. An unfinished search is no pass. Without this option, `liveness` stops after 400,000. */
  readonly maxStates?: Count;
  /** Stop before the search needs more than this many MiB. */
  readonly memory?: Count;
  /** With `false`, equal children are no longer treated as one. */
  readonly symmetry?: boolean;
  /** With `false`, a state keeps the messages that no party can receive any more. */
  readonly deadMessages?: boolean;
  /** With `false`, the numbers of a state are not packed into bit fields, and each takes a whole machine word. */
  readonly packing?: boolean;
  /** With `false`, the run does not check that the composite always closes. */
  readonly closure?: boolean;
  /** For a composite. `false` searches every property, also those that are cheaper to prove. */
  readonly proofs?: boolean;
  /** Search within these bounds for a run that never closes. This works for one or two children. */
  readonly liveness?: boolean;
  /** For a system of one's own: a deadlock is a failure, and not just a warning. */
  readonly deadlock?: boolean;
  /** Assumptions of Theorem 2 to drop, joined by commas. */
  readonly without?: string;
  /** Seeded runs, for the properties that the search cannot judge. For a system of one's own they cross-check it. */
  readonly runs?: Count;
  /** Go on with a document that the lint refuses. */
  readonly despiteLint?: boolean;
}

export const VERIFY_DEFAULTS = {
  allow: 'usual',
  composites: '1',
  logAccess: 'atomic',
  order: 'steps',
  maxStates: '500000000',
  memory: '4096',
  symmetry: true,
  deadMessages: true,
  packing: true,
  closure: true,
  runs: '12000',
} as const;

/** The seeded runs that cross-check the search of a system of one's own. */
export const SYSTEM_RUNS = 200;

export const ORDERS = { steps: 'breadth first', registry: 'registry steps', depth: 'depth first' } as const;

/** Options that mean nothing for some kinds of input. */
const KIND_SPECIFIC_OPTIONS = [
  ...['draft', 'children', 'allow', 'composites', 'logAccess', 'order', 'symmetry', 'deadMessages', 'packing'],
  ...['closure', 'proofs', 'liveness', 'deadlock', 'without', 'runs', 'despiteLint'],
];

export type VerifySettings = ResolvedInputs &
  Omit<VerifyOptions, 'draft'> &
  Required<Pick<VerifyOptions, keyof typeof VERIFY_DEFAULTS>>;

/** Refuses the kind-specific options that are not among `own`. `what` names the kind of model in the message. */
export const refuseVerifyOptionsExcept = (options: VerifyOptions, what: string, own: readonly string[]): void =>
  refuseOptionsWithoutEffect(
    options,
    what,
    (option) => KIND_SPECIFIC_OPTIONS.includes(option) && !own.includes(option),
  );

/** The default limit is low, because a state of the liveness graph costs some kilobytes: it holds every step with its observations. */
const USUAL_GRAPH_STATES = 400_000;

/** The limit of a graph for liveness. `--max-states` raises it. A lower `--max-states` limits every search anyway. */
export const mostGraphStatesOf = ({ maxStates }: VerifyOptions, mostStates: number): number =>
  maxStates === undefined ? USUAL_GRAPH_STATES : Math.max(USUAL_GRAPH_STATES, mostStates);
