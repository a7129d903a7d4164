/**
 * Checks the options of a test of hooks, which are `ledger`, `always`, `database`, `provider` and `replicas`, and turns the last three into
 * what the fixture starts. An effects file can say the same things, and giving one thing in both places is refused.
 *
 * For example, `{ database: 'postgres://localhost/shop' }` gives one store without a name. `{ database: 'postgres://db.example.com/shop' }`
 * is refused without `yesSandbox`. Each `refused(pointer, reason, remedy)` becomes an error with that reason and remedy, before anything is
 * started.
 */

import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { misspeltName, nearestText } from '../../../model/nearest-name.ts';
import { MAX_REPLICAS } from '../../harness/effects-file/system-schema.ts';
import {
  type HooksOptions,
  type Ledger,
  type StartedProvider,
  storesIn,
  UNNAMED,
} from '../../harness/hooks-options.ts';
import { isLiveHost } from '../../harness/mocks/presets/index.ts';
import type { TargetExtras } from '../../harness/role.ts';
import { LEAST_FUNDS } from '../money/scale.ts';
import { runningService, type ServiceSource, serviceForEachCase, sharedService } from '../provider/vendor-service.ts';
import { sourceOfOption, sourceOfService, variableOfStore } from '../stores/sources.ts';
import type { StoreSource } from '../stores/store.ts';
import { replicasInFile } from './replicas.ts';
import type { NamedHooks } from './target.ts';

const LEDGER_FUNCTIONS = ['open', 'balance', 'act', 'deposit'] as const;
const OPTIONAL_FUNCTIONS: readonly string[] = ['act', 'deposit'];
const PROVIDER_FIELDS = ['run', 'kills', 'replicas'];
const PROVIDER_FORMS =
  "give the URL of your service, such as http://localhost:3000 (also for gRPC), or { run: 'COMMAND' } to have it started";

/**
 * Returns what is wrong with the option `ledger`, if anything is. A ledger may have further fields of its own, so an unknown field is a
 * mistake only if it resembles a function that is missing, as `acts` resembles `act`.
 */
function mistakeInLedger(ledger: Ledger): string | undefined {
  const fields: Readonly<Record<string, unknown>> = Object(ledger);
  const absent = LEDGER_FUNCTIONS.filter((name) => fields[name] === undefined);
  /** A ledger may keep its own data under a name such as `deposits`. */
  const isOwnData = (name: string): boolean =>
    misspeltName(name, absent) === 'deposit' && typeof fields[name] !== 'function';
  const misspelt = Object.keys(fields).find((name) => misspeltName(name, absent) !== undefined && !isOwnData(name));
  if (misspelt !== undefined) return `\`ledger\` has no field "${misspelt}": ${nearestText(misspelt, absent)}`;
  const { maxFunds = LEAST_FUNDS, pastOrders = 0 } = ledger ?? {};
  if (!Number.isInteger(maxFunds) || maxFunds < LEAST_FUNDS)
    return `\`ledger.maxFunds\` is no whole number of at least ${LEAST_FUNDS}`;
  if (!Number.isInteger(pastOrders) || pastOrders < 0) return '`ledger.pastOrders` is no whole number of at least 0';
  const needed = LEDGER_FUNCTIONS.filter((name) => !OPTIONAL_FUNCTIONS.includes(name) || !absent.includes(name));
  const wrong = needed.find((name) => typeof fields[name] !== 'function');
  return wrong && `\`ledger.${wrong}\` is no function`;
}

const runsAlready = (option: string): Parsed<never> =>
  refused('', 'hooks that run already cannot be led to the relay', `give their command, or leave out \`${option}\``);

/**
 * The name of each store becomes a variable, as `cache` becomes CACHE_URL. So it must be a valid name, and must not give the same variable
 * as another store.
 */
function mistakeInNames(names: readonly string[]): string | undefined {
  const badName = names.find((name) => !/^[a-z]\w*$/i.test(name) && !(name === UNNAMED && names.length === 1));
  if (badName !== undefined) return `the store "${badName}" of \`database\` needs a name of letters, digits and _`;
  const variables = names.map(variableOfStore);
  const taken = variables.find(
    (name, index) => ['DATABASE_URL', ...variables.slice(0, index)].includes(name) && index > 0,
  );
  return taken && `two stores of \`database\` would have the variable ${taken}`;
}

/** Returns the stores of the option `database` or of the file, by their names. */
function storesOf(
  { source, isElsewhere }: NamedHooks,
  option: HooksOptions['database'],
  lane: number,
): Parsed<Map<string, StoreSource>> {
  const ofFile = source.file?.spec.installed ?? [];
  if (option !== undefined && ofFile.length > 0)
    return refused('', 'the file has a database already', 'leave out the option `database`');
  if (option !== undefined && isElsewhere === true) return runsAlready('database');
  const ofOption = storesIn({ database: option });
  const mistake = mistakeInNames(ofOption.map(([name]) => name));
  if (mistake !== undefined) return refused('', mistake, "choose names such as 'books' and 'cache'");
  const named = [
    ...ofFile.map((each) => [each.name, sourceOfService(each)] as const),
    ...ofOption.map(([name, store]) => [name, sourceOfOption(store, name, lane)] as const),
  ];
  const stores = new Map<string, StoreSource>();
  for (const [name, store] of named) {
    if (!store.ok) return store;
    stores.set(name, store.value);
  }
  return parsed(stores);
}

/** Returns the service that runs already at this URL. `title` names the URL in an error, since the URL itself may have a credential. */
function serviceAt(url: string, title: string): Parsed<ServiceSource> {
  if (!/^https?:\/\//i.test(url) || !URL.canParse(url))
    return refused('', `${title} has no URL that begins with http:// or https://`, PROVIDER_FORMS);
  const { hostname } = new URL(url);
  return isLiveHost(hostname)
    ? refused('', `${hostname} takes only live keys, and the suite makes payments`, 'give the URL of a sandbox')
    : parsed(runningService(url));
}

/** Returns the vendor's service of the option `provider` or of the file, or undefined if the hooks call none. */
function serviceOf(
  { source: { file }, isElsewhere }: NamedHooks,
  options: HooksOptions,
  lane: number,
): Parsed<ServiceSource | undefined> {
  const { provider } = options;
  if (provider === undefined) {
    if (file?.upstream !== undefined) return serviceAt(file.upstream, '"upstream"');
    if (file?.service === undefined) return parsed(undefined);
    const { name, run, port, kills } = file.service;
    const replicas = replicasInFile(file, name);
    if ((replicas ?? 1) > 1 && port !== undefined) return atOnePort();
    return parsed(serviceForEachCase({ run, kills, replicas }, port, lane));
  }
  if (isElsewhere === true) return runsAlready('provider');
  if (file !== undefined && (file.spec.services.length > 0 || file.service !== undefined))
    return refused('', 'the file has a provider already', 'leave out the option `provider`');
  if (typeof provider === 'string') return serviceAt(provider, '`provider`');
  return startedServiceOf(provider, lane);
}

const atOnePort = (): Parsed<never> =>
  refused('', 'several replicas cannot listen at one port', 'write "port": "env:PORT"');

const isNumberOfReplicas = (value: number): boolean => Number.isInteger(value) && value >= 1 && value <= MAX_REPLICAS;

/** Checks the option `provider: { run, kills, replicas }`. */
function startedServiceOf(provider: StartedProvider, lane: number): Parsed<ServiceSource> {
  const fields = Object.keys(provider ?? {});
  const unknown = fields.find((name) => !PROVIDER_FIELDS.includes(name));
  if (unknown !== undefined) {
    const meant = misspeltName(unknown, PROVIDER_FIELDS);
    return refused('', `\`provider\` has no field "${unknown}"`, meant ? `write "${meant}"` : PROVIDER_FORMS);
  }
  const { run, kills, replicas } = provider ?? {};
  const withoutRun = run === undefined ? fields.find((name) => name !== 'run') : undefined;
  if (withoutRun !== undefined)
    return refused('', `\`provider.${withoutRun}\` needs a service that the test starts`, "add run: 'COMMAND'");
  if (typeof run !== 'string' || run.trim() === '')
    return refused('', '`provider` is neither a URL nor has a command', PROVIDER_FORMS);
  if (kills !== undefined && typeof kills !== 'boolean')
    return refused('', '`provider.kills` is no boolean', 'write kills: true or kills: false');
  if (replicas !== undefined && !isNumberOfReplicas(replicas))
    return refused('', `\`provider.replicas\` is no whole number from 1 to ${MAX_REPLICAS}`, 'two are enough');
  return parsed(sharedService({ run, kills, replicas }, lane));
}

/**
 * Returns how many processes of the hooks the user has asked for, if any. More than one needs hooks that the harness starts as processes, each on a port of
 * its own.
 */
function replicasOf(
  { source: { file }, create, isElsewhere }: NamedHooks,
  option: number | undefined,
): Parsed<number | undefined> {
  const ofFile = file && replicasInFile(file, file.spec.ownServices[0].name);
  const replicas = option ?? ofFile;
  if (option !== undefined && (ofFile ?? 1) > 1)
    return refused('', 'the file has "replicas" already', 'leave out the option `replicas`');
  if (replicas === undefined) return parsed(undefined);
  if (!isNumberOfReplicas(replicas))
    return refused('', `\`replicas\` is no whole number from 1 to ${MAX_REPLICAS}`, 'two are enough');
  if (replicas === 1) return parsed(replicas);
  if (create !== undefined)
    return refused(
      '',
      'a function cannot run as several replicas, since they would share the variables of its module',
      "give the module, as in 'hooks:module:./hooks.ts'",
    );
  if (isElsewhere === true || file?.urlIn !== undefined)
    return refused('', 'the harness does not start these hooks', 'give their command, or leave out `replicas`');
  return typeof file?.spec.server?.port === 'number' ? atOnePort() : parsed(replicas);
}

function refusalOfRemote(what: string, host: string): Parsed<never> {
  return refused(
    '',
    `the ${what} at ${host} is not on this machine, and the suite makes payments there and runs your jobs early`,
    'say --yes-sandbox (`yesSandbox: true` in a test) if that is what it is for',
  );
}

/** The backends and the replicas, from the options or from the file. */
export interface CheckedOptions {
  readonly stores: ReadonlyMap<string, StoreSource>;
  readonly vendorService: ServiceSource | undefined;
  /** How many processes of the hooks the user has asked for, if any. */
  readonly replicas: number | undefined;
}

/** Refuses an `always` or a `ledger` that has the wrong form, or that the file has too. */
function refusalOfBooks({ source }: NamedHooks, { ledger, always }: HooksOptions): Parsed<never> | undefined {
  if (always !== undefined && typeof always !== 'function')
    return refused('', '`always` is no function', 'give one that throws if the books are wrong');
  if (ledger === undefined) return undefined;
  const mistake = mistakeInLedger(ledger);
  if (mistake !== undefined)
    return refused('', mistake, 'give the functions open and balance, and act or deposit if you need them');
  if (source.file?.spec.ledger !== undefined)
    return refused('', 'the file has a ledger already', 'leave out the option `ledger`');
  return undefined;
}

/** The replicas of a service must share their books in a store, and only a ledger shows what becomes of those. */
function refusalOfServiceOptions(
  { source: { file } }: NamedHooks,
  { ledger }: HooksOptions,
  { stores, vendorService }: CheckedOptions,
): Parsed<never> | undefined {
  if ((vendorService?.replicas ?? 1) === 1) return undefined;
  const title = file?.service === undefined ? '`provider.replicas`' : `"replicas" of the service ${file.service.name}`;
  if (stores.size === 0) {
    const remedy =
      file?.service === undefined ? 'give it as `database`' : 'add it to the file as a service with "kind"';
    return refused('', `${title} needs the store of the service`, `${remedy}, or leave out \`replicas\``);
  }
  if ((ledger ?? file?.spec.ledger) !== undefined) return undefined;
  return refused('', `${title} needs a ledger`, 'give `ledger`, or leave out `replicas`');
}

/** A simulated loss of power rolls the data folder back. So it is refused if others than the hooks write to that folder. */
function refusalOfPowerLoss(
  { source }: NamedHooks,
  { ledger }: HooksOptions,
  { stores, vendorService }: CheckedOptions,
): Parsed<never> | undefined {
  if (source.file?.service !== undefined)
    return refused(
      '',
      'a loss of power would also hit the files of the service',
      'start the service yourself, and give it as "upstream"',
    );
  const isLedgerInDataFolder = ledger !== undefined && stores.size === 0 && vendorService === undefined;
  if (isLedgerInDataFolder)
    return refused(
      '',
      'a loss of power would also take back the accounts that `ledger` opens in the data folder',
      'leave one of them out, or give the ledger as commands in an effects file',
    );
  return undefined;
}

/** Refuses a store or a service on another machine, which may be a production system. */
function refusalOfRemoteBackend({ stores, vendorService }: CheckedOptions): Parsed<never> | undefined {
  const remoteStore = [...stores.values()].find(({ remoteHost }) => remoteHost !== undefined)?.remoteHost;
  if (remoteStore !== undefined) return refusalOfRemote('database', remoteStore);
  const remoteService = vendorService?.remoteHost;
  return remoteService === undefined ? undefined : refusalOfRemote('service', remoteService);
}

/** Returns the first mistake in the options, or else the backends of this lane that the options and the file ask for. */
export function checkOptions(hooks: NamedHooks, options: TargetExtras, lane = 0): Parsed<CheckedOptions> {
  const wrongBooks = refusalOfBooks(hooks, options);
  if (wrongBooks !== undefined) return wrongBooks;
  if (options.longSkips !== undefined && typeof options.longSkips !== 'boolean')
    return refused('', '`longSkips` is no boolean', 'write longSkips: true, or leave it out');
  const stores = storesOf(hooks, options.database, lane);
  if (!stores.ok) return stores;
  const service = serviceOf(hooks, options, lane);
  if (!service.ok) return service;
  const replicas = replicasOf(hooks, options.replicas);
  if (!replicas.ok) return replicas;
  const checked = { stores: stores.value, vendorService: service.value, replicas: replicas.value };
  const ofPowerLoss = options.powerLoss === true ? refusalOfPowerLoss(hooks, options, checked) : undefined;
  const ofRemote = options.yesSandbox === true ? undefined : refusalOfRemoteBackend(checked);
  return refusalOfServiceOptions(hooks, options, checked) ?? ofPowerLoss ?? ofRemote ?? parsed(checked);
}
