/**
 * Sorts the services of a file into the three groups that a `Spec` has:
 *
 *     shop:   { run: node shop.js, port: env:PORT }    has `run` or `url`: the user's *own* service
 *     db:     { kind: postgres }                       has `kind`: an *installed* store or broker, which the harness starts
 *     stripe: { preset: stripe, env: STRIPE_URL }      any other: a provider, which the harness mocks
 *
 * A service without `run` whose other fields are those of an own service counts as one too, so that the checks can ask for its command.
 *
 * The *front* is the script that the harness runs, or else the first own service that takes requests.
 */

import { PROGRAM } from '../../events/events.ts';
import { type FileWithOnlyMocks, hasPort, type OwnService, type Spec } from '../spec.ts';
import {
  type EffectsFile,
  hasFieldsOfOwnService,
  isOwnService,
  isStoreOrBroker,
  type WrittenMock,
  type WrittenOwnService,
} from '../system-schema.ts';

export interface GroupedServices extends Pick<Spec, 'ownServices' | 'installed' | 'kind' | 'server' | 'run'> {
  /** The file with only the mocked providers under `services`. */
  readonly core: FileWithOnlyMocks;
}

const OWN_DEFAULTS = { kind: 'server', env: {}, replicas: 1, hasFaults: true } as const;

/** `port: "env:PORT"` is short for a variable with the placeholder. */
const environmentOf = ({ port, env = {} }: WrittenOwnService): OwnService['env'] =>
  typeof port === 'string' ? { ...env, [port.slice('env:'.length)]: '{port}' } : env;

const fixedPortOf = ({ port }: WrittenOwnService): number | undefined => (typeof port === 'number' ? port : undefined);

const takesRequests = (written: WrittenOwnService): boolean => hasPort(written) || written.mcp === true;

export function groupServices(file: EffectsFile): GroupedServices {
  const entries = Object.entries(file.services);
  const own = entries.flatMap(([name, each]) => (isMeantAsOwn(each) ? [{ name, ...each }] : []));
  const mocks = entries.filter((entry): entry is [string, WrittenMock] => isMock(entry[1]));
  // A store's `setup` may need the other stores, so those without one start first.
  const installed = entries
    .flatMap(([name, each]) => (isStoreOrBroker(each) ? [{ ...each, name, place: ['services', name] }] : []))
    .toSorted((a, b) => Number(a.setup !== undefined) - Number(b.setup !== undefined));

  // The front is the first own service that takes requests. But if the file has no request to send, and the first one takes none, that is a script.
  const hasOwnEffect = Object.values(file.effects).some((each) => !each.at && (each.do ?? each.prepare) !== undefined);
  const hasRequestsToSend = file.actions !== undefined || hasOwnEffect;
  const isScript = !hasRequestsToSend && own[0] !== undefined && !takesRequests(own[0]);
  const front = isScript ? own[0] : own.find(takesRequests);
  const serviceOf = (written: (typeof own)[number]): OwnService => {
    const { name, run, cwd, ready, headers, ports, aliases, replicas = 1, faults = true } = written;
    const kindWithoutPort = written === front ? 'script' : 'worker';
    const kind = takesRequests(written) ? 'server' : kindWithoutPort;
    const [env, port] = [environmentOf(written), fixedPortOf(written)];
    return {
      name,
      kind,
      run,
      env,
      cwd,
      port,
      ready,
      headers,
      replicas,
      hasFaults: faults,
      ...(written.kills !== undefined && { kills: written.kills }),
      ...(written.expires && { expires: written.expires }),
      ...(ports && { ports }),
      ...(aliases && { aliases }),
    };
  };
  /** If all actions are commands, no service needs a port. */
  const first = front === undefined ? { ...OWN_DEFAULTS, name: PROGRAM, run: undefined } : serviceOf(front);
  const kindOfServer = front?.mcp === true ? 'mcp' : 'serve';
  return {
    core: { ...file, services: Object.fromEntries(mocks) },
    ownServices: [first, ...own.filter((each) => each !== front).map(serviceOf)],
    installed,
    kind: isScript ? 'run' : kindOfServer,
    server: isScript ? undefined : { ...front, fresh: own.some(({ fresh }) => fresh) },
    run: isScript ? front?.run : undefined,
  };
}

/** A service that lacks `run` counts too if its other fields are those of an own service. The checks then ask for its command. */
const isMeantAsOwn = (written: object): written is WrittenOwnService =>
  !isStoreOrBroker(written) && (isOwnService(written) || hasFieldsOfOwnService(written));

const isMock = (written: object): boolean => !isStoreOrBroker(written) && !isMeantAsOwn(written);
