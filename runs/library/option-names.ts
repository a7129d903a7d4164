/**
 * What every function of the library does first with its options. It removes the outputs of an earlier run, and refuses a misspelt
 * option, which would leave a check out in silence.
 */
import { exemptLoopbackFromProxies } from '../../conformance/io/proxies.ts';
import { intendedNameIfTypo } from '../../model/nearest-name.ts';
import { removeEarlierOutputs } from '../earlier-outputs.ts';
import { usageError } from '../input-error.ts';
import { SUITE_OPTIONS } from './suite-options.ts';

const REPORT = ['junit', 'html', 'paint', 'verbose', 'events', 'store'] as const;
const CONTROL = ['signal', 'onStart', 'onProgress'] as const;
const RUN = [...REPORT, ...CONTROL, 'resume'] as const;
const WARNINGS = ['failOnWarnings', 'acceptWarnings'] as const;
const MODEL = ['draft', 'despiteLint'] as const;

/** The options of the library's other functions. A test keeps these lists complete, since those functions import this file. */
export const OPTIONS_OF = {
  simulate: [
    ...RUN,
    ...WARNINGS,
    ...MODEL,
    'set',
    'faults',
    'seed',
    'runs',
    'minimum',
    'corpus',
    'workers',
    'timeBudget',
    'onFirstFailure',
    'shard',
  ],
  verify: [
    ...RUN,
    ...WARNINGS,
    ...MODEL,
    'set',
    'children',
    'allow',
    'composites',
    'logAccess',
    'order',
    'maxStates',
    'memory',
    'symmetry',
    'deadMessages',
    'packing',
    'closure',
    'proofs',
    'liveness',
    'deadlock',
    'without',
    'runs',
  ],
  prove: [...RUN, ...WARNINGS, ...MODEL, 'document', 'allow', 'logAccess', 'maxViews', 'runs', 'tables'],
  compare: [
    ...RUN,
    ...WARNINGS,
    'set',
    'children',
    'allow',
    'accept',
    'on',
    'maxStates',
    'workers',
    'vectors',
    'sink',
    'yesSandbox',
    'startCmd',
    'killCmd',
    'probe',
    'callTimeout',
    'sources',
    'onText',
    'onShortSearches',
  ],
  replay: [...REPORT, 'draft', 'full'],
  check: [...REPORT, 'draft', 'trust', 'require', 'rogueCoordinator', 'name'],
  checkPartyLog: [...WARNINGS, ...REPORT, 'name', 'system', 'set', 'complete'],
  testParty: [
    ...WARNINGS,
    ...REPORT,
    ...CONTROL,
    'set',
    'system',
    'as',
    'maxStates',
    'seed',
    'jobs',
    'timeout',
    'callTimeout',
    'sources',
    'powerLoss',
    'schedule',
    'runs',
  ],
  testEffects: [
    ...RUN,
    ...WARNINGS,
    'jobs',
    'timeout',
    'timeBudget',
    'seed',
    'shard',
    'sources',
    'corpus',
    'powerLoss',
    'failFast',
    'maxFailures',
    'contain',
    'yesSandbox',
    'schedule',
    'depth',
    'only',
    'all',
    'realTime',
    'runs',
  ],
  'an arbitrary of schedules': [...MODEL, 'faults'],
} as const;

const ALL_OPTIONS: readonly string[] = [...Object.keys(SUITE_OPTIONS), ...Object.values(OPTIONS_OF).flat()];

/** A caller may share its options with other code. So only a name that is close to one of `own` is refused, and no option of another function. */
function refuseMisspellingsOf(own: readonly string[], caller: string, options: object): void {
  for (const name of Object.keys(options).filter((each) => !own.includes(each) && !ALL_OPTIONS.includes(each))) {
    const meant = intendedNameIfTypo(name, own);
    if (meant !== undefined) throw usageError(`${caller} has no option "${name}"`, `Write "${meant}".`);
  }
}

function begin(options: object): void {
  removeEarlierOutputs(options);
  exemptLoopbackFromProxies();
}

export function removeOldOutputsAndCheckOptions(caller: keyof typeof OPTIONS_OF, options: object): void {
  begin(options);
  refuseMisspellingsOf(OPTIONS_OF[caller], caller, options);
}

/** Removes the earlier outputs, and refuses misspelt options, for a suite. An unknown name that is no misspelling gets a warning. */
export function checkOptionNames(caller: string, options: object, further: readonly string[] = []): void {
  begin(options);
  const known = [...Object.keys(SUITE_OPTIONS), ...further];
  refuseMisspellingsOf(known, caller, options);
  for (const name of Object.keys(options).filter((each) => !known.includes(each)))
    process.emitWarning(`${caller} has no option "${name}", so it has no effect.`);
}
