/**
 * Where the instances of one site run, and where they reach each other. The harness has a relay before every store and broker, and
 * before every service with a port. The address of that relay is that service's *entrance* (`RelayAddress`).
 *
 * The instances have hosts of their own (`hosts.ts`). They share one if the file says `oneHost`, or if the
 * machine cannot make hosts. They must then find each other by placeholders.
 */
import type { AddressInfo, Server, Socket } from 'node:net';
import { instanceNamesOf, type OwnService, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { USUAL_PORTS } from '../../../conformance/harness/effects-file/system-schema.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { addressOfCallee, type HostedInstance, type HostsSetting, type OwnHost, openHosts } from './hosts.ts';
import type { SandboxNetwork } from './network.ts';

/** Where an instance runs. */
export interface InstanceHost {
  readonly network: SandboxNetwork;
  /** The port at which the instance is to listen. */
  readonly port: number;
  /** The instance's host name, or undefined if it shares its host. */
  readonly hostname?: string;
}

export interface RelayAddress {
  readonly host: string;
  readonly port: number;
}

type Accept = (socket: Socket) => void;

/** A service that leaves the choice to the harness gets this port. It is below those that Linux hands out. */
const PORT_ON_OWN_HOST = 28_080;

const portOf = (server: Server): number => (server.address() as AddressInfo).port;

/** A service that has an entrance. It has a `port` if the others may have that in their code. */
type Callee = Pick<OwnService, 'name' | 'aliases' | 'port' | 'ports'>;

function calleesOf({ ownServices, installed }: Spec): readonly Callee[] {
  const servers = ownServices.filter(({ kind, run }) => kind === 'server' && run !== undefined);
  return [
    ...servers,
    ...installed.map(({ name, aliases = [], kind, port = USUAL_PORTS[kind] }) => ({ name, aliases, port })),
  ];
}

const namesOf = ({ name, aliases = [] }: Callee): readonly string[] => [name, ...aliases];
const portsOf = ({ port = PORT_ON_OWN_HOST, ports = [] }: Callee): readonly number[] => [...new Set([port, ...ports])];

/** Whether the service's variables name another service as a host, and never its own loopback. */
function callsByName({ name, env, run }: OwnService, spec: Spec): boolean {
  const values = Object.entries({ ...spec.env, ...env }).map(([variable, value]) => `${variable}=${value}`);
  const isHostIn = (callee: string) =>
    values.some((value) => new RegExp(`(//|@|HOST=)${callee}(:\\d|/|$)`, 'i').test(value));
  const others = calleesOf(spec)
    .filter((callee) => callee.name !== name)
    .flatMap(namesOf);
  return others.some(isHostIn) && !/localhost|127\.0\.0\.1/.test([...values, run].join(' '));
}

function hostedInstancesOf(service: OwnService): readonly HostedInstance[] {
  const aliases = service.replicas === 1 ? namesOf(service) : [];
  return instanceNamesOf(service).map((instance, index) => ({
    instance,
    hostname: `${service.name}-${index + 1}`,
    aliases,
  }));
}

export class Topology {
  /** The network of the site. */
  readonly hub: SandboxNetwork;
  private readonly spec: Spec;
  private ownHosts: ReadonlyMap<string, OwnHost> = new Map();
  private readonly hosts = new Map<string, InstanceHost>();
  private readonly entrances = new Map<string, RelayAddress>();
  private readonly acceptors = new Map<string, Accept>();
  private readonly servers: Server[] = [];
  /** The instance on whose own loopback a connection was accepted. */
  private readonly origins = new WeakMap<Socket, string>();

  constructor(spec: Spec, hub: SandboxNetwork) {
    this.spec = spec;
    this.hub = hub;
  }

  get hasOwnHosts(): boolean {
    return this.ownHosts.size > 0;
  }

  /** The names under which the instances reach each other, or themselves, without a proxy. */
  get hostNames(): readonly string[] {
    const ofInstances = [...this.hosts.values()].flatMap(({ hostname }) => hostname ?? []);
    return this.hasOwnHosts ? [...calleesOf(this.spec).flatMap(namesOf), ...ofInstances] : [];
  }

  /** `containment` is undefined if the program is not contained. */
  async open(containment: Omit<HostsSetting, 'hostedInstances' | 'callees'> | undefined): Promise<void> {
    const { spec } = this;
    if (spec.oneHost !== true) {
      const whyShared = await this.openOwnHosts(containment);
      const need = whyShared === undefined ? undefined : needForOwnHosts(spec);
      if (need !== undefined)
        throw new CouldNotRun('adapter', `the services must share one host, since ${whyShared}. But ${need}`);
    }
    await (this.hasOwnHosts ? this.openEntrancesByName() : this.openEntrancesByPort());
    await this.handOutPorts();
  }

  /** Returns where an instance runs. A provider's `sandbox` (a real test server in the place of its mock) goes by the provider's name. */
  hostOf(instance: string): InstanceHost {
    const host = this.hosts.get(instance);
    if (host === undefined) throw new RangeError(`${instance} has no host`);
    return host;
  }

  relayAddressOf(service: string): RelayAddress {
    const entrance = this.entrances.get(service);
    if (entrance === undefined) throw new RangeError(`${service} has no entrance`);
    return entrance;
  }

  /** From now on, this function gets the connections to the service's entrance. */
  accept(service: string, acceptor: Accept | undefined): void {
    if (acceptor === undefined) this.acceptors.delete(service);
    else this.acceptors.set(service, acceptor);
  }

  /** The instance from whose host a connection comes. Undefined for the hub, where the commands of the harness run. */
  originOf(socket: Socket): string | undefined {
    const [byAddress] = [...this.ownHosts].find(([, { address }]) => address === socket.remoteAddress) ?? [];
    return this.origins.get(socket) ?? byAddress;
  }

  /** Gives a socket that wraps another one, as one of TLS does, the same calling instance. */
  inheritOrigin(outer: Socket, inner: Socket): void {
    const origin = this.originOf(inner);
    if (origin !== undefined) this.origins.set(outer, origin);
  }

  /** Listens on the loopback of the hub, and of each host whose instance does not need that port. Port 0 is any free one. */
  async listenOnEveryHost(wanted: number, acceptor: Accept, except: readonly string[] = []): Promise<number> {
    const port = await this.listen(this.hub, wanted, acceptor);
    const needing = this.spec.ownServices.filter((each) => portsOf(each).includes(port)).flatMap(instanceNamesOf);
    for (const [instance, { network }] of this.ownHosts) {
      if (needing.includes(instance) || except.includes(instance)) continue;
      await this.listen(network, port, (socket) => {
        this.origins.set(socket, instance);
        acceptor(socket);
      });
    }
    return port;
  }

  /** Whether a process runs on one of the hosts, or in the hub. */
  readonly has = (pid: number): boolean =>
    this.hub.has(pid) || [...this.ownHosts.values()].some(({ network }) => network.has(pid));

  async close(): Promise<void> {
    for (const server of this.servers) server.close();
    await Promise.all([...this.ownHosts.values()].map(({ network }) => network.close()));
    await this.hub.close();
  }

  /** Gives each instance a host of its own. Returns why that is not possible, or undefined if it is done. */
  private async openOwnHosts(containment: Parameters<Topology['open']>[0]): Promise<string | undefined> {
    if (containment === undefined) return 'they are not contained';
    const { ownServices } = this.spec;
    try {
      const hostedInstances = ownServices.flatMap(hostedInstancesOf);
      this.ownHosts = await openHosts({ ...containment, hostedInstances, callees: calleesOf(this.spec).map(namesOf) });
    } catch (error) {
      return `this machine cannot link network namespaces by veth (${Object(error).stderr?.trim() || Object(error).message})`;
    }
    for (const service of ownServices)
      for (const { instance, hostname } of hostedInstancesOf(service)) {
        const network = this.ownHosts.get(instance)?.network ?? this.hub;
        this.hosts.set(instance, { network, hostname, port: service.port ?? PORT_ON_OWN_HOST });
      }
    return undefined;
  }

  /**
   * A port that only one service has also leads there from `localhost`, as on the machine of a developer. A service that calls the
   * others by their names keeps its ports for itself, as in a container.
   */
  private async openEntrancesByName(): Promise<void> {
    const { services: mocks, allow = [] } = this.spec;
    const callees = calleesOf(this.spec);
    const webPorts = mocks.some(({ host }) => host !== undefined) ? [80, 443] : [];
    const usedPorts = [...callees.flatMap(portsOf), ...mocks.map(({ port }) => port), ...allow, ...webPorts];
    const inContainers = this.spec.ownServices.filter((each) => callsByName(each, this.spec)).flatMap(instanceNamesOf);
    for (const [index, callee] of callees.entries()) {
      const { name } = callee;
      this.entrances.set(name, { host: name, port: callee.port ?? PORT_ON_OWN_HOST });
      for (const port of portsOf(callee)) {
        await this.listen(this.hub, port, this.acceptorFor(name), addressOfCallee(index));
        if (port !== PORT_ON_OWN_HOST && usedPorts.filter((each) => each === port).length === 1)
          await this.listenOnEveryHost(port, this.acceptorFor(name), inContainers);
      }
    }
  }

  private async openEntrancesByPort(): Promise<void> {
    for (const { name } of calleesOf(this.spec))
      this.entrances.set(name, { host: '127.0.0.1', port: await this.listen(this.hub, 0, this.acceptorFor(name)) });
  }

  /** Gives a port to each instance and sandbox that runs in the hub. The free ports are all held at once, so that no two get the same one. */
  private async handOutPorts(): Promise<void> {
    const { hub, spec } = this;
    const probes: Server[] = [];
    const newHost = async (fixedPort?: number): Promise<InstanceHost> => {
      const probe = await hub.listen(0);
      probes.push(probe);
      return { network: hub, port: fixedPort ?? portOf(probe) };
    };
    for (const service of this.hasOwnHosts ? [] : spec.ownServices)
      for (const instance of instanceNamesOf(service)) {
        const [first] = spec.oneHost === true && service.kind === 'worker' ? this.hosts.values() : [];
        this.hosts.set(instance, first ?? (await newHost(service.port)));
      }
    for (const { name, sandbox } of spec.services) if (sandbox !== undefined) this.hosts.set(name, await newHost());
    await Promise.all(probes.map((probe) => new Promise((resolve) => probe.close(resolve))));
  }

  private acceptorFor(service: string): Accept {
    return (socket) => {
      socket.setNoDelay().on('error', () => {});
      const acceptor = this.acceptors.get(service);
      if (acceptor === undefined) socket.destroy();
      else acceptor(socket);
    };
  }

  private async listen(network: SandboxNetwork, port: number, acceptor: Accept, address?: string): Promise<number> {
    const server = await network.listen(port, address);
    this.servers.push(server.on('connection', acceptor));
    return portOf(server);
  }
}

/** Returns what in the file works only if each instance has a host, or undefined if nothing does. Calls to a fixed port would not pass the harness. */
export function needForOwnHosts(spec: Spec): string | undefined {
  if (spec.oneHost === true) return undefined;
  const [front, ...others] = spec.ownServices;
  const withFixedPort = [...(others.length > 0 || front.replicas > 1 ? [front] : []), ...others].find(
    ({ port }) => port !== undefined,
  );
  if (withFixedPort !== undefined)
    return `${withFixedPort.name} has a fixed port: write "port": "env:PORT", and lead the others there by {${withFixedPort.name}.url}`;
  const withPorts = spec.ownServices.find(({ ports = [] }) => ports.length > 0);
  if (withPorts !== undefined) return `${withPorts.name} has further ports: let it take all calls at {port}`;
  const given = JSON.stringify([spec.ownServices, spec.env, spec.actions]);
  const isLedTo = (name: string) => ['url', 'port'].some((part) => given.includes(`{${name}.${part}}`));
  const isAskedByHarness = (name: string) => name === front.name || given.includes(`"at":"${name}"`);
  const unreachable = calleesOf(spec).find(({ name }) => !isLedTo(name) && !isAskedByHarness(name))?.name;
  return unreachable && `${unreachable} can be reached only by its name: lead the others there by {${unreachable}.url}`;
}
