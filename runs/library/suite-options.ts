/**
 * Says for each option of a suite, and for each member of an option, whether it affects the effort: how hard a run
 * tries, which a CI policy can demand. `with` lists the features that a run has, and `atLeast` its amounts. For example, `ledger: { pastOrders: 10, … }` adds
 * this to the effort of its run:
 *
 *     { with: ['ledger'], atLeast: { 'ledger.pastOrders': 10 } }
 *
 * The compiler refuses a new option until it has a row here. A row that affects the effort also needs an example in
 * `test/runs/library/suite-options.slow.test.ts`, which weakens the option and expects the gate to say no.
 *
 * Policies store the names under `with` and `atLeast`, so a released name must not change.
 */
import { demandForStore, type HooksOptions, storesIn, UNNAMED } from '../../conformance/harness/hooks-options.ts';
import { combinedEffort, type Effort } from '../../properties/results/effort.ts';
import { LEDGER, PAST_ORDERS, PAST_ORDERS_AMOUNT, USUAL_FUNDS } from '../../properties/results/ledger-effort.ts';
import type { PLAN_FIELDS } from '../../reports/policy/plan-members.ts';
import { shortDigest } from '../fingerprints/test-form.ts';
import type { ConformanceOptions } from './conformance-plan.ts';

type EffortOf = (options: ConformanceOptions, role: string) => Effort;

/** An option adds to the effort, or a policy compares it through a member of the run's plan, or it is harmless. */
export type OptionRow = (
  | { readonly effortOf: EffortOf }
  | { readonly comparedThrough: keyof (typeof PLAN_FIELDS)['conformance'] | 'checks' | 'test' | 'shard' }
  | { readonly harmlessBecause: string }
) & { readonly members?: Readonly<Record<string, OptionRow>> };

/** The members of these objects are data or behaviour, and no options. */
type WithoutMembers = 'signal' | 'paint' | 'schedule';

/** The objects among the values of an option. Of a record, such as stores by name, those are its values. */
type ObjectsIn<Value> = Value extends readonly unknown[] | ((...args: never[]) => unknown)
  ? never
  : Value extends object
    ? string extends keyof Value
      ? ObjectsIn<Value[keyof Value]>
      : Value
    : never;
type NamesIn<Objects> = Objects extends unknown ? keyof Objects : never;
type ValuesOf<Objects, Name> = Objects extends unknown ? Objects[Name & keyof Objects] : never;

type RowFor<Value> = [ObjectsIn<Value>] extends [never]
  ? OptionRow
  : OptionRow & { readonly members: OptionTable<ObjectsIn<Value>> };

/** One row for each option, at every depth. */
export type OptionTable<Options> = {
  readonly [Name in NamesIn<Options> & string]: Name extends WithoutMembers
    ? OptionRow
    : RowFor<ValuesOf<Options, Name>>;
};

const adds = (effortOf: EffortOf) => ({ effortOf });
const harmless = (reason: string) => ({ harmlessBecause: reason });

/** The option lets the harness inject more faults, or check more. A policy demands it by this name. */
const feature = (name: string, isOn: (options: ConformanceOptions) => unknown) =>
  adds((options) => (isOn(options) ? { with: [name] } : {}));
const ifGiven = (option: keyof ConformanceOptions, name: string = option) =>
  feature(name, (options) => options[option] !== undefined);

/** The option selects cases, and a policy lists the checks that it requires. */
const AS_CHECKS = { comparedThrough: 'checks' } as const;

const UNDER_TEST = harmless('it is part of the program under test, which a pull request may change');
const ACCESS = harmless('it only gives access to the target, and a case that lacks access does not pass');
const OUTPUT = harmless('it only says how the run is reported');
const RECORD = harmless('it says where the record goes, and a run without a record is missing');
const ENDS_EARLY = harmless('what it leaves out counts as not judged');

const effortOfPastOrders: EffortOf = ({ ledger, yesSandbox }) =>
  ledger ? { atLeast: { [PAST_ORDERS_AMOUNT]: ledger.pastOrders ?? (yesSandbox === true ? 0 : PAST_ORDERS) } } : {};

const effortOfFunds: EffortOf = ({ ledger }) =>
  ledger ? { atLeast: { 'ledger.maxFunds': Math.min(ledger.maxFunds ?? USUAL_FUNDS, USUAL_FUNDS) } } : {};

/** The roles with a case whose power is cut by default. */
const WITH_POWER_CUT: readonly string[] = ['hooks', 'sink', 'coordinator'];

const effortOfPowerLoss: EffortOf = ({ powerLoss }, role) => {
  const ofDefault = powerLoss !== false && WITH_POWER_CUT.includes(role) ? ['a loss of power'] : [];
  const features = [...ofDefault, ...(powerLoss === true ? ['--power-loss'] : [])];
  return features.length === 0 ? {} : { with: features };
};

/** The default depends on the whole set-up, so the target says what it has got. */
const IN_EFFORT_OF_TARGET = { comparedThrough: 'effort' } as const;

/** The harness can move the clock of a service only if the test starts the service. */
function effortOfProvider({ provider }: HooksOptions): Effort {
  if (provider === undefined) return {};
  return { with: ['provider', ...(typeof provider === 'object' ? ['a service that the test starts'] : [])] };
}

function effortOfStores(options: HooksOptions): Effort {
  if (options.database === undefined) return {};
  const stores = storesIn(options);
  const hasStarted = stores.some(([, store]) => typeof store === 'object');
  const ofNamed = stores.flatMap(([name, store]) => {
    if (name === UNNAMED) return [];
    return [demandForStore(name), ...(typeof store === 'object' ? [`a server for ${name} that the test starts`] : [])];
  });
  return { with: ['database', ...(hasStarted ? ['a database server that the test starts'] : []), ...ofNamed] };
}

/** An agent that is told to do less has less to undo. The order may hold a secret, so a policy gets only its digest. */
const effortOfOrder: EffortOf = ({ order }, role) => {
  if (role !== 'agent') return {};
  return { with: [order === undefined ? 'the default --order' : `the --order with the digest ${shortDigest(order)}`] };
};

export const SUITE_OPTIONS: OptionTable<ConformanceOptions> = {
  startCmd: ifGiven('startCmd', '--start-cmd'),
  killCmd: ifGiven('killCmd', '--kill-cmd'),
  standby: ifGiven('standby', '--standby'),
  cutCmd: ifGiven('cutCmd', '--cut-cmd'),
  healCmd: ifGiven('healCmd', '--heal-cmd'),
  failoverCmd: ifGiven('failoverCmd', '--failover-cmd'),
  cardKey: ifGiven('cardKey', '--card-key'),
  powerLoss: adds(effortOfPowerLoss),
  leftStanding: feature('--left-standing fail', ({ leftStanding }) => leftStanding === 'fail'),
  order: adds(effortOfOrder),
  probe: { comparedThrough: 'probe' },
  allowOrigin: ACCESS,
  headers: ACCESS,
  /** On a sandbox, hooks skip the cases that make many payments. */
  yesSandbox: AS_CHECKS,

  ledger: {
    ...ifGiven('ledger', LEDGER),
    members: {
      open: ACCESS,
      act: ACCESS,
      received: feature('ledger.received', ({ ledger }) => ledger?.received !== undefined),
      deposit: feature('ledger.deposit', ({ ledger }) => ledger?.deposit !== undefined),
      /** Only the run shows whether a balance has `free`. The gate then corrects the effort. */
      balance: { comparedThrough: 'effort' },
      maxFunds: adds(effortOfFunds),
      pastOrders: adds(effortOfPastOrders),
    },
  },
  provider: {
    ...adds(effortOfProvider),
    members: {
      run: UNDER_TEST,
      kills: IN_EFFORT_OF_TARGET,
      replicas: IN_EFFORT_OF_TARGET,
    },
  },
  database: { ...adds(effortOfStores), members: { kind: UNDER_TEST, setup: UNDER_TEST } },
  replicas: IN_EFFORT_OF_TARGET,
  longSkips: feature('longSkips', ({ longSkips }) => longSkips === true),
  always: ifGiven('always'),

  cases: AS_CHECKS,
  onlyFailed: AS_CHECKS,
  searchOnly: AS_CHECKS,
  schedule: AS_CHECKS,
  level: { comparedThrough: 'level' },
  runs: { comparedThrough: 'runs' },
  timeBudget: { comparedThrough: 'runs' },
  depth: { comparedThrough: 'depth' },
  corpus: { comparedThrough: 'corpus' },
  workflow: { comparedThrough: 'test' },
  shard: { comparedThrough: 'shard' },
  timeout: ENDS_EARLY,
  failOnWarnings: { comparedThrough: 'warningRules' },
  acceptWarnings: { comparedThrough: 'warningRules' },
  name: harmless('it names the target, and a policy misses the run of a target that was renamed'),
  sources: harmless('it names the code under test, and the gate has its own rules for a run that names none'),
  seed: harmless('no seed is weaker than another'),
  callTimeout: harmless('no rule limits the real time of a call, and a call that never ends does not pass'),
  jobs: harmless('it only divides the work'),
  resume: harmless('the run goes on with the same plan'),
  maxFailures: harmless('it ends only a search that has failed, and the share of schedules played is compared'),
  failFast: ENDS_EARLY,
  signal: ENDS_EARLY,

  events: RECORD,
  store: RECORD,
  onStart: OUTPUT,
  onProgress: OUTPUT,
  junit: OUTPUT,
  html: OUTPUT,
  paint: OUTPUT,
  verbose: OUTPUT,
};

/** The further options of `describeConformance`. */
export const RUNNER_OPTIONS: Readonly<Record<string, OptionRow>> = {
  describe: OUTPUT,
  it: harmless('the record of a suite has no end unless all its tests have run'),
};

const effortsIn = (table: Readonly<Record<string, OptionRow>>): readonly EffortOf[] =>
  Object.values(table).flatMap((row) => [
    ...('effortOf' in row ? [row.effortOf] : []),
    ...effortsIn(row.members ?? {}),
  ]);

/** What the options add to the effort of a run. The other members of its plan add the rest. */
export const effortOfOptions = (role: string, options: ConformanceOptions): Effort =>
  effortsIn(SUITE_OPTIONS)
    .map((effortOf) => effortOf(options, role))
    .reduce(combinedEffort, {});
