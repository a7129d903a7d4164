/**
 * Builds the set-up (`setup.ts`), which answers all that a case asks about the hooks. Nothing is started yet.
 *
 * For example, `describeConformance('hooks', createHooks, { ledger })` takes these steps:
 *
 * 1. `schema.ts` checks the options, which are added to the description of the hooks (`description.ts`).
 * 2. Each store and the service get a *source*, which a case opens in order to have them running. This example has neither.
 * 3. `setupOf` fills in the defaults: one process, and the test provider with all faults.
 * 4. `conflicts.ts` refuses what cannot work together.
 *
 * The runner runs cases side by side if the result has `severalAtOnce`, and calls its `end` when the run ends.
 */

import { type Parsed, parsed } from '../../../model/input.ts';
import { combinedEffort, type Effort } from '../../../properties/results/effort.ts';
import { msOf } from '../../harness/effects-file/lengths.ts';
import type { TargetExtras } from '../../harness/role.ts';
import { restoreSockets } from '../../io/socket-watch.ts';
import { connect } from '../../kit/hooks/open.ts';
import { canReserve } from '../../kit/hooks/source.ts';
import { TestProvider } from '../provider/test-provider.ts';
import { sourceOfService } from '../provider/vendor-service.ts';
import { sourceOfStore } from '../stores/sources.ts';
import { refusalOfConflicts, refusalOfRepeatedOptions } from './conflicts.ts';
import type { Description, HooksProgram, Simulation } from './description.ts';
import { canHaveLanes, ONLY_LANE } from './lanes.ts';
import { effortOfReplicas, howToSetReplicas, replicasOf } from './replicas.ts';
import { describedByOptions } from './schema.ts';
import type { BackendsSetup, DescribedStore, HooksSetup, HooksTarget, SuiteLane } from './setup.ts';
import type { NamedHooks } from './target.ts';

type Sources = Pick<BackendsSetup, 'stores' | 'vendorService'>;

export function resolveSetup(named: NamedHooks, options: TargetExtras, lane = ONLY_LANE): Parsed<HooksTarget> {
  const { description: withoutOptions, ...target } = named;
  const ofOptions = describedByOptions(options);
  if (!ofOptions.ok) return ofOptions;
  const given = Object.entries(ofOptions.value).filter(([, value]) => value !== undefined);
  const description: Description = { ...withoutOptions, ...Object.fromEntries(given) };
  const sources = refusalOfRepeatedOptions(withoutOptions, options) ?? sourcesOf(description, lane);
  if (!sources.ok) return sources;
  const setup = setupOf(description, sources.value, options, lane);
  return (
    refusalOfConflicts(description, setup, options) ??
    parsed({
      ...target,
      setup,
      effort: withEffortOfDefaults(setup, target.effort),
      severalAtOnce: target.severalAtOnce && !mustRunOneByOne(setup),
      ...(target.severalAtOnce && canHaveLanes(setup) && { inLane: (other) => resolveSetup(named, options, other) }),
      async end() {
        restoreSockets();
        for (const store of setup.backends.stores.values()) await store.end?.();
      },
    })
  );
}

function sourcesOf({ database = [], provider }: Description, { index }: SuiteLane): Parsed<Sources> {
  const stores = new Map<string, DescribedStore>();
  for (const store of database) {
    const source = sourceOfStore(store, index);
    if (!source.ok) return source;
    stores.set(store.name, { ...source.value, setup: store.setup, variables: store.variables });
  }
  const service = provider && sourceOfService(provider, index);
  return service?.ok === false ? service : parsed({ stores, vendorService: service?.value });
}

const TEST_PROVIDER: Simulation = {
  createProvider: () => ({ books: new TestProvider(), webhooks: undefined }),
  records: undefined,
  webhookSecrets: () => ({}),
  allowsFault: () => true,
  providerHas: () => false,
};

function setupOf(description: Description, sources: Sources, options: TargetExtras, lane: SuiteLane): HooksSetup {
  const { hooks, provider, ledger, always, slowInvariants = [], list, simulation = TEST_PROVIDER } = description;
  const { createProvider, records, webhookSecrets, allowsFault, providerHas } = simulation;
  const replicas = replicasOf(description, sources.vendorService);
  const runsAlready = hooks.url !== undefined;
  const hasNoProgram = hooks.urlIn !== undefined;
  /** Without a program, the binding has the routes of a provider's preset, which are not the vendor's. */
  const ownRoutes = hasNoProgram ? undefined : hooks.binding;
  const statedHoldMs = hooks.binding?.longestHoldMs ?? Infinity;
  return {
    program: {
      ...hooks,
      connect: (setting) => connect(hooks, setting),
      webhookSecrets,
      mayReserve: canReserve(hooks),
      speaksStdio: hooks.run?.startsWith('stdio:') === true,
      runsAlready,
      ownRoutes,
      statedHoldMs,
    },
    replicas,
    backends: {
      ...sources,
      lane: lane.index,
      upstreamUrl: provider !== undefined && 'url' in provider ? provider.url : undefined,
      createProvider,
    },
    books: {
      ledger,
      always,
      slowInvariants,
      list,
      /** The suite cannot read the holds and effects of the vendor's service, so it has only the `answers` of the hooks. */
      records: records ?? (provider && 'answers'),
      hasLedger: ledger !== undefined,
      sampleAct: hooks.sampleAct,
      mayLookUpLag: ownRoutes !== undefined,
    },
    limits: {
      allowsFault,
      providerHas,
      whyNoClock: whyNoClock(hooks, statedHoldMs),
      hasNoProgram,
      allowsLongSkips: description.longSkips === true,
      mayBeRemote: sources.vendorService?.remoteHost !== undefined || runsAlready || options.yesSandbox === true,
    },
    advice: {
      bindings: [],
      ignoredSettings: [],
      howToUseRelay: howToUseRelay(description),
      howToStartService: 'let the test start the service, by `provider: { run }`',
      howToAddStore: 'give its store as `database`',
      howToSetReplicas: (count) => howToSetReplicas(hooks, sources.vendorService, replicas, count),
      ...description.advice,
    },
  };
}

/** Adds the kills and the replicas to the effort, so that a policy of the CI gate sees it if the user switches those off. */
function withEffortOfDefaults({ backends: { vendorService }, replicas }: HooksSetup, effort: Effort = {}): Effort {
  const isKilled = vendorService?.isStarted === true && vendorService.kills !== false;
  const withKills = combinedEffort(effort, isKilled ? { with: ['provider.kills'] } : {});
  const total = combinedEffort(withKills, effortOfReplicas(replicas));
  return total.with === undefined ? total : { ...total, with: [...new Set(total.with)] };
}

/** Cases cannot run side by side if they would share data or a port. */
function mustRunOneByOne({ backends: { stores, vendorService }, books }: HooksSetup): boolean {
  const sharesStore = [...stores.values()].some(({ isShared }) => isShared);
  /** An invariant and `received` see all books, so they would take the calls of another case for a violation. */
  const hasInvariantOnSharedBooks =
    books.always !== undefined ||
    books.ledger?.received !== undefined ||
    (vendorService !== undefined && books.slowInvariants.length > 0);
  return sharesStore || vendorService?.port !== undefined || hasInvariantOnSharedBooks;
}

/** A slow call takes six minutes, which a hold must outlast. */
const SHORTEST_HOLD_FOR_SKIPS = '10m';

function whyNoClock({ url, urlIn }: HooksProgram, statedHoldMs: number): string | undefined {
  if (urlIn !== undefined) return 'the file has no program';
  if (statedHoldMs < msOf(SHORTEST_HOLD_FOR_SKIPS)) return `\`expires.hold\` is less than ${SHORTEST_HOLD_FOR_SKIPS}`;
  return url === undefined ? undefined : 'the hooks run already';
}

function howToUseRelay({ hooks, provider }: Description): string {
  if (provider !== undefined) return 'let the hooks call `providerUrl`';
  if (hooks.url !== undefined) return 'name it in an effects file, with the command of the hooks';
  const isJavaScript = hooks.run === undefined;
  return isJavaScript
    ? 'give it as `provider` or `database`'
    : 'name it by "upstream" or "kind" in an effects file, or give it to a test as `provider` or `database`';
}
