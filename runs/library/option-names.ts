/** A misspelt option would leave a check out in silence. */
import { misspeltName } from '../../model/nearest-name.ts';
import { usageError } from '../input-error.ts';
import type { ConformanceOptions } from './conformance-plan.ts';

/** The compiler keeps this complete. */
const OPTIONS: Readonly<Record<keyof ConformanceOptions, true>> = {
  ledger: true,
  provider: true,
  database: true,
  replicas: true,
  always: true,
  probe: true,
  startCmd: true,
  killCmd: true,
  standby: true,
  cutCmd: true,
  healCmd: true,
  failoverCmd: true,
  order: true,
  cardKey: true,
  allowOrigin: true,
  leftStanding: true,
  yesSandbox: true,
  powerLoss: true,
  headers: true,
  signal: true,
  onStart: true,
  onProgress: true,
  junit: true,
  html: true,
  paint: true,
  verbose: true,
  events: true,
  resume: true,
  store: true,
  cases: true,
  onlyFailed: true,
  failFast: true,
  level: true,
  timeout: true,
  callTimeout: true,
  jobs: true,
  runs: true,
  depth: true,
  searchOnly: true,
  seed: true,
  schedule: true,
  name: true,
  corpus: true,
  maxFailures: true,
  timeBudget: true,
  sources: true,
  workflow: true,
  shard: true,
};

/** The further options of the library's other functions. A test keeps this list complete, since those functions import this file. */
export const OTHER_OPTIONS = [
  'draft',
  'document',
  'faults',
  'despiteLint',
  'set',
  'minimum',
  'workers',
  'onFirstFailure',
  'children',
  'allow',
  'composites',
  'logAccess',
  'maxStates',
  'maxViews',
  'memory',
  'symmetry',
  'deadMessages',
  'packing',
  'closure',
  'proofs',
  'liveness',
  'deadlock',
  'without',
  'trust',
  'require',
  'rogueCoordinator',
  'full',
  'only',
  'all',
  'realTime',
  'contain',
  'system',
  'as',
  'complete',
] as const;

const ALL_OPTIONS = [...Object.keys(OPTIONS), ...OTHER_OPTIONS];

/** Refuses only a name that is close to a known one, since a caller may share its options with other code. */
export function refuseMisspeltOptions(caller: string, options: object, known: readonly string[] = ALL_OPTIONS): void {
  for (const name of Object.keys(options).filter((each) => !known.includes(each))) {
    const meant = misspeltName(name, known);
    if (meant !== undefined) throw usageError(`${caller} has no option "${name}"`, `Write "${meant}".`);
  }
}

/** For the options of a suite. An unknown name that is no misspelling gets a warning. */
export function checkOptionNames(caller: string, options: object, further: readonly string[] = []): void {
  const known = [...Object.keys(OPTIONS), ...further];
  refuseMisspeltOptions(caller, options, known);
  for (const name of Object.keys(options).filter((each) => !known.includes(each)))
    process.emitWarning(`${caller} has no option "${name}", so it has no effect.`);
}
