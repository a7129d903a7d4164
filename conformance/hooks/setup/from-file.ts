/**
 * Turns an effects file into the description that a test gives by its options (`description.ts`), with commands and queries in place of
 * functions. No code behind this file asks whether there is an effects file.
 *
 * | In the file                                         | In the description |
 * | --------------------------------------------------- | ------------------ |
 * | the first service with `run` or `url`               | `hooks`            |
 * | a second service with `run`, or one with `upstream` | `provider`         |
 * | each service with `kind`                            | `database`         |
 * | any other service, and the effect `at` that service | `simulation`       |
 * | the `list` of the effect without `at`               | `list`             |
 * | `always`                                            | `slowInvariants`   |
 */
import type { Effort } from '../../../properties/results/effort.ts';
import {
  databasesOf,
  faultsNotExcluded,
  isCreating,
  needsId,
  routeOf,
  type Spec,
} from '../../harness/effects-file/spec.ts';
import { demandForStore } from '../../harness/hooks-options.ts';
import { mayHaveProviderFault } from '../../harness/mocks/provider-faults.ts';
import { secretsOf } from '../../harness/mocks/webhooks.ts';
import { type HooksSource, withEffectsFile } from '../../kit/hooks/source.ts';
import { describeBoundRoute } from '../file/binding-text.ts';
import { ignoredFields } from '../file/fields.ts';
import { environmentOf, type HooksFile, hooksOfFile } from '../file/file.ts';
import { defaultProviderFaultsOf, Mocks } from '../provider/mocks.ts';
import { TestProvider } from '../provider/test-provider.ts';
import type { ServiceDescription } from '../provider/vendor-service.ts';
import { Webhooks } from '../provider/webhooks.ts';
import type { RecordsKind } from '../record/count.ts';
import type { StoreDescription } from '../stores/store.ts';
import { type Description, type Simulation, variablesOfStore } from './description.ts';
import type { ListQuery } from './queries.ts';
import type { SetupAdvice } from './setup.ts';

/** `named` has the parts of the target's name, such as `post-only:` and the path of the file. */
export function describedByFile(named: HooksSource, file: HooksFile): Description {
  const { spec } = file;
  const hooks = { ...withEffectsFile(named, hooksOfFile(file)), setup: spec.setup, sampleAct: file.sample };
  return {
    hooks,
    replicas: writtenReplicas(spec, spec.ownServices[0].name),
    provider: serviceIn(spec, hooks.environment?.here),
    database: spec.installed.length === 0 ? undefined : storesIn(spec),
    ledger: spec.ledger,
    slowInvariants: spec.always.map((invariant) => ({ ...routeOf(invariant, 'list'), name: invariant.name })),
    list: listIn(file),
    longSkips: spec.longSkips,
    simulation: simulationOf(file),
    advice: adviceFor(file),
  };
}

/** `spec.ownServices` has 1 in place of a missing number, which would hide that the user has left the choice to the suite. */
function writtenReplicas({ written }: Spec, name: string): number | undefined {
  const service = written.services[name];
  return service !== undefined && 'replicas' in service ? service.replicas : undefined;
}

function serviceIn(spec: Spec, here: string | undefined): ServiceDescription | undefined {
  const url = spec.services[0]?.upstream;
  if (url !== undefined) return { url, title: '"upstream"' };
  const [, service] = spec.ownServices;
  if (service === undefined) return undefined;
  const { name, run = '', port, kills } = service;
  const environment = { ...environmentOf(spec, service), here };
  return { run, port, kills, replicas: writtenReplicas(spec, name), environment, isFreshForEachCase: true };
}

/** True if the file itself leads its programs to the store, as by `{NAME.url}`. The store's field `env` is short for such a placeholder. */
const hasPlaceholderOf = (store: string, { env, ownServices }: Spec): boolean =>
  JSON.stringify([env, ownServices]).includes(`{${store}.`);

/** With `"server": "env:NAME"`, that variable has the URL of the vendor's own server. */
function storesIn(spec: Spec): readonly StoreDescription[] {
  const mainStore = databasesOf(spec)[0] ?? spec.installed[0];
  return spec.installed.map((service) => {
    const { name, setup, ignore, password } = service;
    /** `../file/refusals.ts` has refused all message brokers, so any other store is a Redis. */
    const kind = service.kind === 'postgres' || service.kind === 'mysql' ? service.kind : 'redis';
    /** A variable that the file passes on keeps its value, unless the programs would then find the user's real store in place of this one. */
    const keptVariables = hasPlaceholderOf(name, spec) ? (spec.passEnv ?? []) : [];
    const variables = variablesOfStore(name, service === mainStore).filter((each) => !keptVariables.includes(each));
    const store = { name, kind, variables, setup, ignore, password, title: name, isFreshForEachCase: true } as const;
    const variableWithUrl = service.server?.slice('env:'.length);
    if (variableWithUrl === undefined) return store;
    return { ...store, title: variableWithUrl, url: process.env[variableWithUrl] ?? '' };
  });
}

function listIn({ spec, own, binding }: HooksFile): ListQuery | undefined {
  const route = own && routeOf(own, 'list');
  if (own === undefined || route === undefined) return undefined;
  const isIdFromResponse = own.routes.some((each) => isCreating(each.verb) && !needsId(each));
  const isOnlyRecord = binding !== undefined && spec.services.length === 0;
  return { route, binding, missesLostHolds: isOnlyRecord && needsId(route) && isIdFromResponse };
}

/**
 * Returns what shows the holds and effects, where `answers` means only the responses. Hooks whose file names neither a provider nor a `list` may call the test
 * provider, which only a first order can tell.
 */
function recordsOf({ spec, own, provided }: HooksFile): RecordsKind | undefined {
  if (provided !== undefined) return 'mock';
  if (own !== undefined) return 'list';
  return spec.services.length > 0 ? 'answers' : undefined;
}

function simulationOf(file: HooksFile): Simulation {
  const { spec, provided } = file;
  return {
    records: recordsOf(file),
    webhookSecrets: () => secretsOf(spec),
    allowsFault: (name) => faultsNotExcluded([name], spec, provided).length > 0,
    providerHas: (fault) =>
      provided !== undefined &&
      spec.services.some((each) => mayHaveProviderFault(each, fault) || defaultProviderFaultsOf(each).includes(fault)),
    createProvider(nonce) {
      const webhooks = new Webhooks(spec, nonce);
      return { books: provided ? new Mocks(spec, provided, nonce, webhooks) : new TestProvider(), webhooks };
    },
  };
}

function adviceFor(file: HooksFile): Partial<SetupAdvice> {
  const { spec, binding } = file;
  const ignored = ignoredFields(file).join(', ');
  const hasWebhooks = spec.services.some(({ webhook }) => webhook !== undefined);
  return {
    bindings: binding?.routes.map((route) => [route.verb, describeBoundRoute(route, binding)] as const) ?? [],
    ignoredSettings: [
      ...(ignored === '' ? [] : [`what the file says at ${ignored}: only \`finality test effects\` obeys that`]),
      ...(hasWebhooks ? ['webhooks that come late, twice or out of order: `finality test effects` tries those'] : []),
    ],
    howToStartService: 'let the test start the service, by "run"',
    howToAddStore: 'add its store to the file',
  };
}

/** Lists what the file adds to a run and what it leaves out. A policy of the CI gate refuses a later run that tries less hard. */
export function effortOfFile({ spec, own, provided }: HooksFile): Effort {
  const [, service] = spec.ownServices;
  const features = {
    provider: provided ?? spec.services[0]?.upstream ?? service,
    list: own,
    ledger: spec.ledger,
    database: spec.installed[0],
    'a service that the test starts': service,
    replicas: spec.ownServices.find(({ replicas }) => replicas > 1),
  };
  return {
    without: [...(spec.without ?? []), ...(provided?.without ?? [])],
    with: [
      ...Object.entries(features).flatMap(([name, value]) => (value === undefined ? [] : name)),
      ...spec.installed.map(({ name }) => demandForStore(name)),
      ...spec.always.map(({ name }) => `always ${name}`),
    ],
  };
}
