/**
 * Builds the set-up (`setup.ts`) from the name of the hooks, their effects file and the options of the test. Each function here builds
 * one part. `file` is undefined for hooks without an effects file, so each `file?.…` also gives the default for those hooks.
 *
 * For example, `describeConformance('hooks', createHooks, { ledger })` gives a `program` with `create`, `backends` with the test
 * provider and no store, and `books` with `hasLedger`.
 */

import { type Parsed, parsed } from '../../../model/input.ts';
import { combinedEffort, type Effort } from '../../../properties/results/effort.ts';
import { msOf } from '../../harness/effects-file/lengths.ts';
import { allowed } from '../../harness/effects-file/spec.ts';
import { mayHaveQuirk } from '../../harness/mocks/quirks.ts';
import { secretsOf } from '../../harness/mocks/webhooks.ts';
import type { TargetExtras } from '../../harness/role.ts';
import { restoreSockets } from '../../io/socket-watch.ts';
import { connect } from '../../kit/hooks/open.ts';
import { canReserve } from '../../kit/hooks/source.ts';
import { boundText } from '../file/binding-text.ts';
import { ignoredFields } from '../file/fields.ts';
import type { HooksFile, Source } from '../file/file.ts';
import { Mocks } from '../provider/mocks.ts';
import { TestProvider } from '../provider/test-provider.ts';
import { Webhooks } from '../provider/webhooks.ts';
import type { Records } from '../record/count.ts';
import { invariantsOfFile, ledgerOfFile, listingOfFile } from './file-books.ts';
import { canHaveLanes, ONLY_LANE } from './lanes.ts';
import { type CheckedOptions, checkOptions } from './options.ts';
import { effortOfReplicas, howToSetReplicas, replicasOf } from './replicas.ts';
import type {
  Advice,
  BackendsSetup,
  BooksSetup,
  HooksSetup,
  HooksTarget,
  Lane,
  ProgramSetup,
  RunLimits,
} from './setup.ts';
import type { NamedHooks } from './target.ts';

/** Checks the options, and returns the hooks with their set-up. Nothing is started yet. */
export function resolveSetup(hooks: NamedHooks, options: TargetExtras, lane = ONLY_LANE): Parsed<HooksTarget> {
  const result = checkOptions(hooks, options, lane.index);
  if (!result.ok) return result;
  const checked = result.value;
  const { source, create: _, ...target } = hooks;
  const books = booksOf(source, options, checked);
  const replicas = replicasOf(hooks, {
    ofHooks: checked.replicas,
    service: checked.vendorService,
    hasStoreAndLedger: checked.stores.size > 0 && books.hasLedger,
  });
  return parsed({
    ...target,
    effort: effortWithDefaults(hooks, checked, replicas),
    setup: {
      program: programOf(hooks),
      replicas,
      backends: { ...backendsOf(source, checked), lane: lane.index },
      books,
      limits: { ...limitsOf(hooks, options, checked), lanes: lane.count },
      advice: adviceFor(hooks, checked, replicas),
    },
    severalAtOnce: hooks.severalAtOnce && !mustRunOneByOne(source, options, checked),
    ...(canHaveLanes(hooks, options, checked) && {
      inLane: (other: Lane) => resolveSetup(hooks, options, other),
    }),
    async end() {
      restoreSockets();
      for (const store of checked.stores.values()) await store.end?.();
    },
  });
}

/** Adds the kills and the replicas to the effort of the file, so that a policy of the CI gate sees it if the user switches those off. */
function effortWithDefaults(
  { effort = {} }: NamedHooks,
  { vendorService }: CheckedOptions,
  replicas: HooksSetup['replicas'],
): Effort {
  const isKilled = vendorService?.isStarted === true && vendorService.kills !== false;
  const total = [isKilled ? { with: ['provider.kills'] } : {}, effortOfReplicas(replicas)].reduce(
    combinedEffort,
    effort,
  );
  return total.with === undefined ? total : { ...total, with: [...new Set(total.with)] };
}

/** Cases cannot run side by side if they would share data or a port. */
function mustRunOneByOne({ file }: Source, { always }: TargetExtras, checked: CheckedOptions): boolean {
  const sharesStore = [...checked.stores.values()].some(({ isShared }) => isShared);
  const hasFixedPort = file?.service?.port !== undefined;
  /** An invariant sees all books, so it would take the half-done calls of another case for a violation. */
  const hasInvariantOnSharedBooks =
    always !== undefined || (checked.vendorService !== undefined && Boolean(file?.spec.always.length));
  return sharesStore || hasFixedPort || hasInvariantOnSharedBooks;
}

/** A slow call takes six minutes, which a hold must outlast. */
const SHORTEST_HOLD_FOR_SKIPS = '10m';

const statedHoldMsOf = ({ file }: Source): number => file?.binding?.longestHoldMs ?? Infinity;

function programOf({ source, create, isElsewhere }: NamedHooks): ProgramSetup {
  const { file, ...partsOfName } = source;
  return {
    ...partsOfName,
    create,
    connect: (setting) => connect(source, setting),
    webhookSecrets: () => (file === undefined ? {} : secretsOf(file.spec)),
    setupCommand: file?.spec.setup,
    mayReserve: canReserve(source),
    speaksStdio: (file?.spec.run ?? source.where).startsWith('stdio:'),
    runsAlready: isElsewhere === true,
    /** Without an effect of the program's own, a binding has the routes of a provider's preset, which are not the vendor's. */
    ownRoutes: file?.own === undefined ? undefined : file.binding,
    statedHoldMs: statedHoldMsOf(source),
  };
}

function backendsOf(source: Source, { stores, vendorService }: CheckedOptions): Omit<BackendsSetup, 'lane'> {
  const { file } = source;
  const storesOfFile = file?.spec.installed ?? [];
  return {
    stores,
    areStoresInVariables: stores.size > 0 && storesOfFile.length === 0,
    storeSetupCommands: new Map(storesOfFile.map(({ name, setup }) => [name, setup])),
    vendorService,
    namedService: namedServiceOf(source),
    upstreamUrl: file?.upstream,
    createProvider(nonce) {
      if (file === undefined) return { books: new TestProvider(), webhooks: undefined };
      const { spec, provided } = file;
      const webhooks = new Webhooks(spec, nonce);
      return { books: provided ? new Mocks(spec, provided, nonce, webhooks) : new TestProvider(), webhooks };
    },
  };
}

/** The service that a file starts has its own `env` and `cwd`, and its command may have the same placeholders as that of the hooks. */
function namedServiceOf(source: Source): BackendsSetup['namedService'] {
  if (source.file?.service === undefined) return undefined;
  const { name, env, cwd } = source.file.service;
  const file = { spec: { env, cwd, passEnv: source.file.spec.passEnv, services: [], server: undefined } };
  return { name, connect: (setting) => connect({ ...source, file }, setting) };
}

function booksOf({ file }: Source, { ledger, always }: TargetExtras, checked: CheckedOptions): BooksSetup {
  return {
    always,
    records: recordsOf(file, checked),
    hasLedger: (ledger ?? file?.spec.ledger) !== undefined,
    sampleAct: file?.sample,
    mayLookUpLag: file?.binding !== undefined && file.own !== undefined,
    readers: (connection, stores) => ({
      ledger: ledger ?? (file && ledgerOfFile(file, connection, stores)),
      list: file && listingOfFile(file, connection, stores),
      slowInvariants: file && invariantsOfFile(file, connection, stores),
    }),
  };
}

/** Hooks with neither a file nor a service may call the test provider or keep their own books, so their records are not known yet. */
function recordsOf(file: HooksFile | undefined, { vendorService }: CheckedOptions): Records | undefined {
  if (file?.provided !== undefined) return 'mock';
  if (file?.own !== undefined) return 'list';
  return file === undefined && vendorService === undefined ? undefined : 'answers';
}

function limitsOf(
  hooks: NamedHooks,
  options: TargetExtras,
  { vendorService }: CheckedOptions,
): Omit<RunLimits, 'lanes'> {
  const { file } = hooks.source;
  return {
    allowsFault: (name) => file === undefined || allowed([name], file.spec, file.provided).length > 0,
    providerHas: (quirk) =>
      file?.provided !== undefined && file.spec.services.some((each) => mayHaveQuirk(each, quirk)),
    whyNoClock: whyNoClock(hooks),
    hasNoProgram: file?.urlIn !== undefined,
    allowsLongSkips: (options.longSkips ?? file?.spec.longSkips) === true,
    timeoutMs: 1000 * Number(options.timeout) || undefined,
    mayBeRemote: vendorService?.remoteHost !== undefined || hooks.isElsewhere === true || options.yesSandbox === true,
  };
}

function whyNoClock({ source, isElsewhere }: NamedHooks): string | undefined {
  if (source.file?.urlIn !== undefined) return 'the file has no program';
  if (statedHoldMsOf(source) < msOf(SHORTEST_HOLD_FOR_SKIPS))
    return `\`expires.hold\` is less than ${SHORTEST_HOLD_FOR_SKIPS}`;
  return isElsewhere === true ? 'the hooks run already' : undefined;
}

function adviceFor(hooks: NamedHooks, checked: CheckedOptions, replicas: HooksSetup['replicas']): Advice {
  const { file } = hooks.source;
  const binding = file?.binding;
  return {
    bindings: binding?.routes.map((route) => [route.verb, boundText(route, binding)] as const) ?? [],
    ignoredSettings: file === undefined ? [] : ignoredSettingsOf(file),
    howToUseRelay: howToUseRelay(hooks, checked),
    howToStartService: `let the test start the service, by ${file ? '"run"' : '`provider: { run }`'}`,
    howToAddStore: file ? 'add its store to the file' : 'give its store as `database`',
    howToSetReplicas: (count) => howToSetReplicas(hooks, replicas, count),
  };
}

function howToUseRelay({ isElsewhere, create, source }: NamedHooks, { vendorService }: CheckedOptions): string {
  if (vendorService !== undefined) return 'let the hooks call `providerUrl`';
  if (isElsewhere === true) return 'name it in an effects file, with the command of the hooks';
  return create !== undefined || source.where.startsWith('module:')
    ? 'give it as `provider` or `database`'
    : 'name it by "upstream" or "kind" in an effects file, or give it to a test as `provider` or `database`';
}

function ignoredSettingsOf(file: HooksFile): readonly string[] {
  const ignored = ignoredFields(file);
  const hasWebhooks = file.spec.services.some(({ webhook }) => webhook !== undefined);
  return [
    ...(ignored.length > 0
      ? [`what the file says at ${ignored.join(', ')}: only \`finality test effects\` obeys that`]
      : []),
    ...(hasWebhooks ? ['webhooks that come late, twice or out of order: `finality test effects` tries those'] : []),
  ];
}
