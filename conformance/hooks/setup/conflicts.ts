/**
 * Each part of a description may be right while the whole cannot work. For example, `replicas: 2` is a good number, but hooks that run
 * already at a URL cannot be started twice. Such a set-up is refused before anything starts, with the reason and the remedy of the first
 * rule that it breaks.
 */
import { type Parsed, refused } from '../../../model/input.ts';
import type { TargetExtras } from '../../harness/role.ts';
import { areProcesses, type Description } from './description.ts';
import type { HooksSetup } from './setup.ts';

type Rule = readonly [isBroken: boolean, reason: string, remedy: string];

function refusalBy(rules: readonly Rule[]): Parsed<never> | undefined {
  const [, reason, remedy = ''] = rules.find(([isBroken]) => isBroken) ?? [];
  return reason === undefined ? undefined : refused('', reason, remedy);
}

/** A test may add options to an effects file, but may not say again what the file says. */
export function refusalOfRepeatedOptions(file: Description, options: TargetExtras): Parsed<never> | undefined {
  const hasMock = Boolean(file.hooks.environment?.providers?.length);
  const repeats = (option: keyof TargetExtras, title: string, isInFile: boolean): Rule => [
    isInFile && options[option] !== undefined,
    `the file has ${title} already`,
    `leave out the option \`${option}\``,
  ];
  return refusalBy([
    repeats('ledger', 'a ledger', file.ledger !== undefined),
    repeats('database', 'a database', file.database !== undefined),
    repeats('provider', 'a provider', file.provider !== undefined || hasMock),
    repeats('replicas', '"replicas"', (file.replicas ?? 1) > 1),
  ]);
}

export function refusalOfConflicts(
  { hooks, provider, database, ledger, replicas = 1 }: Description,
  { backends, advice }: HooksSetup,
  { powerLoss = false, yesSandbox = false }: TargetExtras,
): Parsed<never> | undefined {
  const service = backends.vendorService;
  const runsAlready = hooks.url !== undefined;
  const isServiceReplicated = (service?.replicas ?? 1) > 1;
  const serviceName = service?.environment?.name;
  const ofService = serviceName === undefined ? '`provider.replicas`' : `"replicas" of the service ${serviceName}`;
  const sharesPort = (replicas > 1 && hooks.port !== undefined) || (isServiceReplicated && service?.port !== undefined);
  /** A simulated loss of power (`--power-loss`) rolls the data folder back, with what the test's own functions have written there. */
  const isLedgerInDataFolder = typeof ledger?.open === 'function' && (database ?? provider) === undefined;
  const remoteStore = [...backends.stores.values()].find(({ remoteHost }) => remoteHost !== undefined)?.remoteHost;
  /** A server on another machine may be a production system. */
  const isRemote = (what: string, host: string | undefined): Rule => [
    host !== undefined && !yesSandbox,
    `the ${what} at ${host} is not on this machine, and the suite makes payments there and runs your jobs early`,
    'say --yes-sandbox (`yesSandbox: true` in a test) if that is what it is for',
  ];
  // biome-ignore format: each row is a rule
  return refusalBy([
    [runsAlready && database !== undefined, 'hooks that run already cannot be led to the relay', 'give their command, or leave out `database`'],
    [runsAlready && provider !== undefined, 'hooks that run already cannot be led to the relay', 'give their command, or leave out `provider`'],
    [replicas > 1 && hooks.create !== undefined, 'a function cannot run as several replicas, since they would share the variables of its module', "give the module, as in 'hooks:module:./hooks.ts'"],
    [replicas > 1 && !areProcesses(hooks), 'the harness does not start these hooks', 'give their command, or leave out `replicas`'],
    [sharesPort, 'several replicas cannot listen at one port', 'write "port": "env:PORT"'],
    // The replicas of a service must share their books in a store, and only a ledger shows what becomes of those books.
    [isServiceReplicated && database === undefined, `${ofService} needs the store of the service`, `${advice.howToAddStore}, or leave out \`replicas\``],
    [isServiceReplicated && ledger === undefined, `${ofService} needs a ledger`, 'give `ledger`, or leave out `replicas`'],
    [powerLoss && service?.isFreshForEachCase === true, 'a loss of power would also hit the files of the service', 'start the service yourself, and give it as "upstream"'],
    [powerLoss && isLedgerInDataFolder, 'a loss of power would also take back the accounts that `ledger` opens in the data folder', 'leave one of them out, or give the ledger as commands in an effects file'],
    isRemote('database', remoteStore),
    isRemote('service', service?.remoteHost),
  ]);
}
