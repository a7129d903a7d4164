/**
 * Gives each instance of a system a host of its own: a network namespace, a host name, and one link to the *hub*, which is the
 * namespace of the site. The name of every service resolves to an address of the hub, where the harness listens. So services may have
 * the same port, and the two addresses of a connection say who calls whom.
 *
 * All addresses are in 127.0.0.0/8, and the hub has no link to the machine's network.
 */
import { execFile } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type ContainedNetwork, openLinkedNetwork, toolsEnvironment, writeHostsFile } from './network.ts';

/** An instance that needs a host. */
export interface HostedInstance {
  readonly instance: string;
  readonly hostname: string;
  /** The names of its service, if it is the only instance of that. It may then listen under those. */
  readonly aliases: readonly string[];
}

export interface HostsSetting {
  readonly hub: ContainedNetwork;
  readonly folder: string;
  readonly hostedInstances: readonly HostedInstance[];
  /** For each service that can be called, its names. */
  readonly callees: readonly (readonly string[])[];
  /** The host names of mocks, which resolve to each host's own loopback. */
  readonly mockHosts: readonly string[];
  /** Is called with each name that an instance asks the name server for. */
  lookedUp(name: string, instance: string): void;
}

export interface OwnHost {
  readonly network: ContainedNetwork;
  readonly address: string;
}

/** `index` is the place of the service among the `callees`. */
export const addressOfCallee = (index: number): string => `127.0.1.${index + 1}`;

/** The loopback gives up the rest of 127.0.0.0/8, and the kernel is told to let those addresses cross a link. */
const narrowLoopback = (prefixLength: number): string => `
ip addr del 127.0.0.1/8 dev lo
ip addr add 127.0.0.1/${prefixLength} dev lo
echo 1 > /proc/sys/net/ipv4/conf/all/route_localnet`;

const subnetOf = (index: number): string => `127.1.${index + 1}`;

const hostSideOf = ({ hostname }: HostedInstance, index: number, hubPid: number): string => `${narrowLoopback(24)}
printf %s ${hostname} > /proc/sys/kernel/hostname 2> /dev/null || hostname ${hostname}
ip link add eth0 type veth peer name link${index} netns ${hubPid}
ip addr add ${subnetOf(index)}.2/24 dev eth0 scope global
ip link set eth0 up
ip route add 127.0.1.0/24 via ${subnetOf(index)}.1`;

const hubSideOf = (index: number): string => `
ip addr add ${subnetOf(index)}.1/24 dev link${index} scope global
ip link set link${index} up`;

/** Opens the hosts, and returns them by the names of their instances. It rejects with the output of the system's tools if this machine cannot make them. */
export async function openHosts(setting: HostsSetting): Promise<ReadonlyMap<string, OwnHost>> {
  const { hub, folder, hostedInstances, callees, mockHosts } = setting;
  const opening = hostedInstances.map((hosted, index) => openHost(hosted, index, setting));
  try {
    const hosts = new Map(await Promise.all(opening));
    const script = [narrowLoopback(16), ...hostedInstances.map((_, index) => hubSideOf(index))].join('');
    const [program = '', ...words] = hub.prefix;
    await promisify(execFile)(program, [...words, '/bin/sh', '-ec', script], { env: toolsEnvironment() });
    writeHostsFile(folder, mockHosts, linesOfCallees(callees));
    return hosts;
  } catch (error) {
    await Promise.allSettled(opening.map(async (each) => (await each)[1].network.close()));
    throw error;
  }
}

const linesOfCallees = (callees: HostsSetting['callees'], except?: string): readonly string[] =>
  callees.flatMap((names, index) => (names[0] === except ? [] : `${addressOfCallee(index)} ${names.join(' ')}`));

async function openHost(
  hosted: HostedInstance,
  index: number,
  setting: HostsSetting,
): Promise<readonly [string, OwnHost]> {
  const { hub, callees, mockHosts } = setting;
  const { instance, hostname, aliases } = hosted;
  const address = `${subnetOf(index)}.2`;
  const folder = join(setting.folder, `host-${hostname}`);
  mkdirSync(folder);
  writeHostsFile(folder, mockHosts, [
    `${address} ${hostname} ${aliases.join(' ')}`,
    ...linesOfCallees(callees, aliases[0]),
  ]);
  const lookedUp = (name: string) => name === hostname || setting.lookedUp(name, instance);
  const network = await openLinkedNetwork(hub, {
    folder,
    address,
    lookedUp,
    setup: hostSideOf(hosted, index, hub.pid),
  });
  return [instance, { network, address }];
}
