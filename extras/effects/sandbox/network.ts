/**
 * Provides the network in which a program runs: this machine's, or a Linux namespace that has only a loopback of its own, so that the program cannot
 * reach a real provider. The harness stays outside the namespace. A small process inside, the *keeper* (`NAMESPACE_KEEPER_SOURCE` in `scripts.ts`), holds the
 * namespace open, and opens sockets there that it hands to the harness over IPC.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, readlinkSync, realpathSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { hostname } from 'node:os';
import { join, resolve } from 'node:path';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { undefinedIfThrows } from '../../../conformance/io/launch/tree.ts';
import { NAMESPACE_KEEPER_SOURCE } from './scripts.ts';

export interface SandboxNetwork {
  /** The words that, put before a command, make the command run in this network. */
  readonly prefix: readonly string[];
  /** Whether a process runs in its namespace, if it has one. */
  has(pid: number): boolean;
  /** Listens in this network, by default on 127.0.0.1. Port 0 is any free one. */
  listen(port: number, address?: string): Promise<Server>;
  connect(port: number): Promise<Socket>;
  close(): Promise<void>;
}

export interface ContainedNetwork extends SandboxNetwork {
  /** The id of the keeper. */
  readonly pid: number;
}

/** This machine's network. */
export function machineNetwork(): SandboxNetwork {
  return {
    prefix: [],
    has: () => false,
    async listen(port) {
      const server = createServer().listen(port, '127.0.0.1');
      await once(server, 'listening');
      return server;
    },
    connect: (port) => connected(port, '127.0.0.1').catch(() => connected(port, '::1')),
    close: () => Promise.resolve(),
  };
}

async function connected(port: number, host: string): Promise<Socket> {
  const socket = connect(port, host);
  await once(socket, 'connect');
  return socket;
}

const UNSHARE = ['--map-root-user', '--net', '--mount', '/bin/sh', '-ec'];
const searchPath = (): string => `${process.env.PATH}:/usr/sbin:/sbin:/usr/bin:/bin`;
export const toolsEnvironment = (): NodeJS.ProcessEnv => ({ PATH: searchPath() });

/** A program is started with its own PATH, which need not have the tools that `whyNotContained` has found. */
function toolPath(name: string): string {
  const candidates = searchPath()
    .split(':')
    .map((folder) => resolve(folder, name));
  return candidates.find((path) => existsSync(path)) ?? name;
}

const HOW_TO_ALLOW =
  'The owner of an Ubuntu machine or runner allows user namespaces by "sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0", and the owner of a container by starting it with --privileged';

/** Why this machine cannot contain a program; null if it can. */
export function whyNotContained(): string | null {
  if (process.platform !== 'linux') return 'network namespaces need Linux';
  const check = 'ip link set lo up; mount --bind /dev/null /etc/hosts; nsenter --version';
  const { status, stderr, error } = spawnSync('unshare', [...UNSHARE, check], { env: toolsEnvironment() });
  if (status === 0) return null;
  const stderrText = error === undefined ? String(stderr).trim() : 'unshare was not found';
  const need = `it needs user namespaces, unshare and nsenter of util-linux, and ip of iproute2 (${stderrText})`;
  return /not permitted|permission denied|superuser/i.test(stderrText) ? `${need}. ${HOW_TO_ALLOW}` : need;
}

export interface Containment {
  /** The folder for the namespace's `hosts`, `resolv.conf` and keeper script. */
  readonly folder: string;
  /** The host names that resolve to the namespace's loopback. */
  readonly hosts: readonly string[];
  /** Unix sockets that stay reachable. */
  readonly sockets: readonly string[];
  /** Is called with every other name that a program tries to resolve. */
  lookedUp(name: string): void;
}

/**
 * This shell script runs in the new namespace. Its arguments are the folder, the path of Node, the id of the harness's namespace, and then the
 * sockets to hide.
 */
const SETUP = `folder=$1 node=$2 outside=$3; shift 3
ip link set lo up
mount --bind "$folder/hosts" /etc/hosts
mount --bind "$folder/resolv.conf" /etc/resolv.conf 2>/dev/null || true
for socket; do [ ! -S "$socket" ] || mount --bind /dev/null "$socket" || [ ! -S "$socket" ]; done
exec "$node" "$folder/keeper.cjs" "$outside"`;

/** Writes the file `hosts` of a namespace. The `local` names resolve to its loopback. */
export function writeHostsFile(folder: string, local: readonly string[], furtherLines: readonly string[] = []): void {
  const lines = [`127.0.0.1 ${['localhost', hostname(), ...local].join(' ')}`, ...furtherLines];
  writeFileSync(join(folder, 'hosts'), `${lines.join('\n')}\n`);
}

export function containedNetwork({ folder, hosts, sockets, lookedUp }: Containment): Promise<ContainedNetwork> {
  writeHostsFile(folder, hosts);
  writeFileSync(join(folder, 'resolv.conf'), 'nameserver 127.0.0.1\n');
  const allowed = new Set(sockets.map(resolved));
  const hidden = socketFiles().filter((path) => !allowed.has(path));
  const words = ['unshare', ...UNSHARE, SETUP, '-', folder, process.execPath, namespaceOf('self') ?? '', ...hidden];
  return networkHeldByKeeper(words, folder, lookedUp, []);
}

export interface LinkedNetworkOptions extends Pick<Containment, 'folder' | 'lookedUp'> {
  /** A script that links the namespace to the other one. */
  readonly setup: string;
  /** The address that `setup` gives the namespace. A server may listen only there. */
  readonly address: string;
}

/**
 * Opens a further network beside `other`, in the same user namespace and with a host name of its own. It hides the same sockets. Its `folder` must
 * have a file `hosts`.
 */
export function openLinkedNetwork(
  other: SandboxNetwork,
  { folder, setup, address, lookedUp }: LinkedNetworkOptions,
): Promise<ContainedNetwork> {
  const script = `ip link set lo up${setup}
mount --bind "$1/hosts" /etc/hosts
exec "$2" "$1/keeper.cjs" "$3" ${address}`;
  const unshare = ['unshare', '--net', '--uts', '--mount', '/bin/sh', '-ec', script];
  const words = [...other.prefix, ...unshare, '-', folder, process.execPath, namespaceOf('self') ?? ''];
  return networkHeldByKeeper(words, folder, lookedUp, ['--uts']);
}

/** Runs the command, which makes the namespaces and becomes their keeper. */
async function networkHeldByKeeper(
  [program = '', ...words]: readonly string[],
  folder: string,
  lookedUp: Containment['lookedUp'],
  furtherNamespaces: readonly string[],
): Promise<ContainedNetwork> {
  writeFileSync(join(folder, 'keeper.cjs'), NAMESPACE_KEEPER_SOURCE);
  const keeper = spawn(program, words, {
    env: toolsEnvironment(),
    stdio: ['pipe', 'ignore', 'pipe', 'ipc'],
    detached: true,
  });
  const ask = await requestsTo(keeper, lookedUp);
  const namespace = namespaceOf(keeper.pid ?? 0);
  const entering = ['--user', '--net', '--mount', ...furtherNamespaces, '--preserve-credentials'];
  return {
    pid: keeper.pid ?? 0,
    prefix: [toolPath('nsenter'), `--target=${keeper.pid}`, ...entering],
    has: (pid) =>
      namespace !== undefined && namespaceOf(pid) === namespace && !existsSync(`/proc/${keeper.pid}/task/${pid}`),
    listen: (port, address) => ask({ listen: port, address }) as Promise<Server>,
    connect: (port) => ask({ connect: port }) as Promise<Socket>,
    async close() {
      if (!keeper.connected) return;
      keeper.disconnect();
      keeper.stdin?.destroy();
      await once(keeper, 'exit');
    },
  };
}

/** Resolves once the keeper is ready, with a function that asks it for a socket. */
async function requestsTo(
  keeper: ChildProcess,
  lookedUp: Containment['lookedUp'],
): Promise<(request: object) => Promise<unknown>> {
  const waiting = new Map<number, { resolve(handle: unknown): void; reject(error: Error): void }>();
  const answer = (id: number) => new Promise((resolve, reject) => waiting.set(id, { resolve, reject }));
  let stderrText = '';
  let ids = 0;
  const gone = () => new CouldNotRun('harness', `the network namespace is gone: ${stderrText.trim()}`);
  const failAll = () => {
    for (const { reject } of waiting.values()) reject(gone());
  };
  keeper.stderr?.on('data', (text: Buffer) => {
    stderrText += text;
  });
  keeper.on('error', failAll).on('close', failAll);
  keeper.on('message', (message: { id: number; error?: string; lookedUp?: string }, handle) => {
    if (message.lookedUp !== undefined) return lookedUp(message.lookedUp);
    if (message.error === undefined) waiting.get(message.id)?.resolve(handle);
    else waiting.get(message.id)?.reject(new Error(message.error));
    waiting.delete(message.id);
  });
  /** The keeper sends the id 0 when it is ready. */
  await answer(0);
  return (request) => {
    if (!keeper.connected) return Promise.reject(gone());
    keeper.send({ id: ++ids, ...request });
    return answer(ids);
  };
}

/** A network namespace does not hide sockets that are files: those that are bound here, and those mounted under /run. */
function socketFiles(): readonly string[] {
  const bound = readFileSync('/proc/net/unix', 'utf8').match(/(?<= )\/.*$/gm) ?? [];
  const below = (folder: string, depth: number): readonly string[] =>
    (undefinedIfThrows(() => readdirSync(folder, { withFileTypes: true })) ?? []).flatMap((entry) => {
      const path = join(folder, entry.name);
      return entry.isSocket() ? [path] : entry.isDirectory() && depth > 0 ? below(path, depth - 1) : [];
    });
  const mounted = readFileSync('/proc/self/mounts', 'utf8').match(/(?<= )\/\S*\.sock(et)?(?= )/g) ?? [];
  return [...new Set([...bound, ...below('/run', 2), ...mounted].map(resolved))];
}

const resolved = (path: string): string => undefinedIfThrows(() => realpathSync(path)) ?? path;
const namespaceOf = (pid: number | 'self'): string | undefined =>
  undefinedIfThrows(() => readlinkSync(`/proc/${pid}/ns/net`));
