/** `postgres:URL`, `redis:URL` and so on: a store as a decision log under test, with the harness in front of its server. */
import { type Parsed, parsed, refused } from '../../../../model/input.ts';
import { preciseTime, sleep } from '../../../process/clock.ts';
import { CouldNotRun } from '../../../process/could-not-run.ts';
import { CommandedServer } from '../../../process/targets/commanded-server.ts';
import type { HttpCommands } from '../../../process/targets/http.ts';
import { inProcessTarget } from '../../../process/targets/in-process.ts';
import type { Target } from '../../../process/targets/target.ts';
import { type Address, isListening, TcpProxy } from '../../../process/targets/tcp-proxy.ts';
import { logTarget } from '../log-target.ts';
import { STORES } from './index.ts';
import { Namespaces } from './namespaces.ts';
import { sqliteTarget } from './sqlite-target.ts';
import { MissingLibrary, type Store } from './store.ts';

const ENCRYPTED = /^(https|rediss|tls|mysqls):$/;
/** For a server that was just started. */
const WAKING_MS = 30_000;
const LOOK_MS = 200;

/** Undefined if the name is no store's. `KIND+MISTAKE:URL` makes that mistake. */
export function storeTarget(name: string, commands: HttpCommands): Parsed<Target> | undefined {
  const [, kind = '', mistake, rest = ''] = /^([a-z]+)(?:\+([a-z-]+))?:(.*)$/s.exec(name) ?? [];
  if (kind === 'sqlite') return sqliteTarget(name, rest, mistake);
  const store = Object.hasOwn(STORES, kind) ? STORES[kind] : undefined;
  if (store === undefined) return undefined;
  if (mistake !== undefined && !Object.hasOwn(store.mistakes, mistake)) {
    const known = Object.keys(store.mistakes);
    return refused('', `${kind} has no mistake "${mistake}"`, `there is ${known.join(', ')}`);
  }
  const address = rest.startsWith('//') ? `${kind}:${rest}` : rest;
  const url = URL.canParse(address) ? new URL(address) : null;
  if (url === null || url.hostname === '')
    return refused('', `it names no ${store.title}`, `give ${kind}:${kind}://HOST:PORT`);
  return parsed(targetOf(store, name, url, mistake, commands));
}

function targetOf(store: Store, name: string, url: URL, mistake: string | undefined, commands: HttpCommands): Target {
  const at = { host: url.hostname.replace(/^\[|\]$/g, ''), port: Number(url.port || store.port) };
  const isPlain = !ENCRYPTED.test(url.protocol) && /^(|disable)$/.test(url.searchParams.get('sslmode') ?? '');
  const proxy = isPlain ? new TcpProxy(at, addressIn(commands.standby)) : null;
  const server = new CommandedServer(at, commands, proxy);
  const namespaces = new Namespaces();
  let isOver = false;
  const open = async () => {
    const near = new URL(url);
    if (proxy !== null) {
      const { host, port } = await proxy.open();
      near.host = `${host}:${port}`;
    }
    const add = () => namespaces.add((id) => store.open(near, id, mistake));
    const {
      log,
      store: { version, keepsMs },
    } = await awake(add, () => commands.start !== undefined && !isOver);
    return {
      log,
      name: store.title,
      version,
      ...(keepsMs === undefined ? {} : { keepsMs }),
    };
  };
  let opened: ReturnType<typeof open> | undefined;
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
      if (!(await isListening(proxy?.leadsTo ?? at)))
        throw new CouldNotRun('target', `nothing listens at ${at.host}:${at.port}: start the store`);
      opened = open();
      await opened.catch((error: unknown) => {
        throw new CouldNotRun('target', error instanceof Error ? error.message : String(error));
      });
      return target.start(dataDir);
    },
    end: async () => {
      isOver = true;
      try {
        await server.restore();
      } finally {
        for (const left of await namespaces.removeAll()) process.emitWarning(`${store.title}: ${left}`);
        proxy?.close();
        await server.end();
      }
    },
  };
}

function addressIn(standby: string | undefined): Address | undefined {
  const [, host, port] = /^(.+):(\d+)$/.exec(standby ?? '') ?? [];
  return host === undefined ? undefined : { host, port: Number(port) };
}

/** A store takes connections before it answers. */
async function awake<T>(open: () => Promise<T>, mayBeStarting: () => boolean): Promise<T> {
  const until = preciseTime() + WAKING_MS;
  for (;;) {
    try {
      return await open();
    } catch (error) {
      if (error instanceof MissingLibrary || !mayBeStarting() || preciseTime() >= until) throw error;
      await sleep(LOOK_MS);
    }
  }
}
