/**
 * A *description* is all that a user has said about the hooks under test. The options of a test (`schema.ts`) and an effects file
 * (`from-file.ts`) both become this one value, so these two say the same:
 *
 *     database: { books: { kind: 'postgres', setup: './migrate' } }      services: { books: { kind: postgres, setup: ./migrate } }
 *
 * The two places differ only in the defaults of these fields:
 *
 * | Field                  | A test          | A file              | Because                                                                |
 * | ---------------------- | --------------- | ------------------- | ---------------------------------------------------------------------- |
 * | `environment.here`     | its own folder  | the file's folder   | a file must work from wherever the command is run                      |
 * | `environment.inherits` | all variables   | PATH, HOME and LANG | the user's shell may have live keys, while a test sets its own         |
 * | `isFreshForEachCase`   | no              | yes                 | a test's functions keep their connections, while commands connect anew |
 * | the invariants         | `always`        | `slowInvariants`    | a command is too slow to follow every call                             |
 */
import { type HooksOptions, UNNAMED } from '../../harness/hooks-options.ts';
import type { HooksSource } from '../../kit/hooks/source.ts';
import type { ServiceDescription } from '../provider/vendor-service.ts';
import type { StoreDescription } from '../stores/store.ts';
import type { BackendsSetup, BooksSetup, ProgramSetup, RunLimits, SetupAdvice } from './setup.ts';

type Books = Partial<Pick<BooksSetup, 'ledger' | 'always' | 'slowInvariants' | 'list'>>;

export interface Description extends Books, Pick<HooksOptions, 'replicas' | 'longSkips'> {
  readonly hooks: HooksProgram;
  /** The vendor's own service, if the hooks call one. */
  readonly provider?: ServiceDescription | undefined;
  /** The stores, in the order in which they start. */
  readonly database?: readonly StoreDescription[] | undefined;
  /** The default is the test provider, with all faults. */
  readonly simulation?: Simulation;
  /** The default speaks of the options of a test. */
  readonly advice?: Partial<SetupAdvice>;
}

export type HooksProgram = HooksSource &
  Pick<ProgramSetup, 'create' | 'setup'> &
  Partial<Pick<BooksSetup, 'sampleAct'>>;

/** The provider that the harness simulates for the hooks, and the faults that it may inject. */
export type Simulation = Pick<BackendsSetup, 'createProvider'> &
  Pick<ProgramSetup, 'webhookSecrets'> &
  Pick<BooksSetup, 'records'> &
  Pick<RunLimits, 'allowsFault' | 'providerHas'>;

/** Returns the usual variables with the URL of a store: CACHE_URL for `cache`, and also DATABASE_URL for the main store. */
export const variablesOfStore = (name: string, isMain: boolean): readonly string[] => [
  ...(name === UNNAMED ? [] : [`${name.toUpperCase().replaceAll('-', '_')}_URL`]),
  ...(isMain ? ['DATABASE_URL'] : []),
];

/** True if the harness starts the hooks as processes. It does not for a function, a URL, or the routes of a provider. */
export const areProcesses = ({ create, url, urlIn }: HooksProgram): boolean => (create ?? url ?? urlIn) === undefined;
