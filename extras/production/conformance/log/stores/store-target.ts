/**
 * Builds the target for a store's URL, such as `postgresql://…` or `redis://…`. Our own adapter for that store runs in this process as the decision log, and
 * reaches the user's server through a TCP proxy, at which cases inject network faults. Each case gets a namespace of its own, and `end` removes them all.
 *
 * `CommandedServer` starts and kills the store by the user's commands. `refused` and `parsed` build a usage error and a success. `severalAtOnce: false` makes
 * the cases run in turn.
 */

import { CommandedServer } from '../../../../../conformance/harness/process/targets/commanded-server.ts';
import type { HttpCommands } from '../../../../../conformance/harness/process/targets/http.ts';
import { inProcessTarget } from '../../../../../conformance/harness/process/targets/in-process.ts';
import type { Target } from '../../../../../conformance/harness/process/targets/target.ts';
import { preciseTime, sleep } from '../../../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../../../conformance/io/could-not-run.ts';
import type { Setting } from '../../../../../conformance/kit/contract/decision-log.ts';
import { type Parsed, parsed, refused } from '../../../../../model/input.ts';
import { CannotConnect, Connector } from '../../../log/connector.ts';
import { STORES } from '../../../log/index.ts';
import { messageOf, type Store } from '../../../log/store.ts';
import { readTls, readTlsExplicitIfRemote, tlsText } from '../../../log/tls.ts';
import { readUrl } from '../../../log/url.ts';
import { TcpProxy } from '../../tcp-proxy.ts';
import { type DescribedLog, logTarget } from '../log-target.ts';
import { Namespaces } from './namespaces.ts';
import { sqliteTarget } from './sqlite-target.ts';

/** A server that was just started gets this long to respond. */
const STARTUP_MS = 30_000;
const POLL_MS = 200;
/** Other clients put these words after a plus in their URLs. They do not name a mistake. */
const DRIVER = /^(unix|socket|tls|ssl|psycopg2?|asyncpg|pg8000|pymysql|mysqldb|mysqlconnector|aiomysql|asyncmy)$/;

/** `name` is a URL, or `KIND:` and a URL. `KIND+MISTAKE:` selects an adapter with that known bug. The result is undefined if the name is no store's. */
export function storeTarget(name: string, commands: HttpCommands): Parsed<Target> | undefined {
  const [, kind = '', plus, rest = ''] = /^([a-z]+)(?:\+([a-z\d-]+))?:(.*)$/s.exec(name) ?? [];
  if (kind === 'sqlite') return sqliteTarget(name, rest, plus);
  const store = STORES.find(({ schemes }) => schemes.includes(kind));
  if (store === undefined) return undefined;
  const mistake = DRIVER.test(plus ?? '') ? undefined : plus;
  if (mistake !== undefined && !Object.hasOwn(store.mistakes, mistake)) {
    const known = Object.keys(store.mistakes);
    return refused('', `${kind} has no mistake "${mistake}"`, `there is ${known.join(', ')}`);
  }
  const address = /^[a-z][a-z\d+]*:\/\//i.test(rest)
    ? rest
    : `${mistake === undefined && plus !== undefined ? `${kind}+${plus}` : kind}://${rest.replace(/^\/\//, '')}`;
  const url = readUrl(address, store, process.env);
  if (!url.ok) return url;
  /** A token may stand in the place of the user, and a client may take a password from a variable or a file. */
  const mayLogIn = url.value.user !== '' || url.value.password !== '' || store.variables !== undefined;
  const transports = (mayLogIn && commands.start === undefined ? readTlsExplicitIfRemote : readTls)(
    url.value,
    store,
    process.env,
  );
  if (!transports.ok) return transports;
  const standby = commands.standby === undefined ? undefined : readUrl(commands.standby, { port: store.port }, {});
  if (standby?.ok === false || (standby === undefined && (commands.cut ?? commands.failover) !== undefined))
    return refused('--standby', 'it names no other node', 'give --standby HOST:PORT');
  const proxy = new TcpProxy(url.value.endpoints[0], standby?.value.endpoints[0]);
  const connector = new Connector(url.value, transports.value, async (endpoint) => {
    proxy.primary = endpoint;
    return { via: await proxy.open(), server: () => proxy.leadsTo };
  });
  return parsed(targetOf(name, store, mistake, commands, { proxy, connector }));
}

function targetOf(
  name: string,
  store: Store,
  mistake: string | undefined,
  commands: HttpCommands,
  { proxy, connector }: { readonly proxy: TcpProxy; readonly connector: Connector },
): Target {
  const server = new CommandedServer(() => connector.endpoints, commands, proxy);
  const namespaces = new Namespaces();
  const isStarted = commands.start !== undefined;
  /** A risky setting that an earlier case has seen still counts, since a standby needs seconds to come back after a crash of its primary. */
  const risks = new Map<string, Setting>();
  let isOver = false;

  const open = (): Promise<DescribedLog> =>
    connector.connect(async (connection) => {
      const { log, store: made } = await namespaces.add((id) => store.open(connection, id, mistake));
      const settings = async () => {
        const now = await log.settings();
        for (const each of now) if (each.risk !== undefined) risks.set(each.name, each);
        return [
          { name: 'connection', value: tlsText(connection.tls) },
          ...now.map((each) => risks.get(each.name) ?? each),
        ];
      };
      /** The case about settings reports an error of its own. */
      if (isStarted) await settings().catch(() => {});
      const { title = store.title, version, keepsMs } = made;
      return {
        log: { write: log.write, read: log.read, remove: () => log.remove(), settings },
        name: title,
        version,
        ...(keepsMs === undefined ? {} : { keepsMs }),
      };
    });
  let opened: Promise<DescribedLog> | undefined;
  const target = inProcessTarget(
    name,
    logTarget(() => opened ?? open()),
  );
  return {
    ...target,
    needsFolder: true,
    severalAtOnce: false,
    server,
    start: async (dataDir) => {
      await server.prepare(dataDir);
      opened = openWhenReady(open, () => isStarted && !isOver);
      await opened;
      return target.start(dataDir);
    },
    end: async () => {
      isOver = true;
      try {
        await server.restore();
      } finally {
        for (const left of await namespaces.removeAll()) process.emitWarning(`${store.title}: ${left}`);
        proxy.close();
        await server.end();
      }
    },
  };
}

/** Retries `open` while the server may be starting, since a store accepts connections before it can respond. */
async function openWhenReady<T>(open: () => Promise<T>, mayBeStarting: () => boolean): Promise<T> {
  const until = preciseTime() + STARTUP_MS;
  for (; ; await sleep(POLL_MS)) {
    try {
      return await open();
    } catch (error) {
      if (error instanceof CannotConnect || !mayBeStarting() || preciseTime() >= until)
        throw new CouldNotRun('target', messageOf(error));
    }
  }
}
