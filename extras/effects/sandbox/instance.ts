/** An *instance* is one replica of one of the user's services. It keeps its name, its host and its folder when it is started again. */
import type { Socket } from 'node:net';
import type { OwnService } from '../../../conformance/harness/effects-file/spec.ts';
import { PROGRAM } from '../../../conformance/harness/events/events.ts';
import type { Program } from './program.ts';
import type { InstanceHost } from './topology.ts';

interface Placement {
  readonly name: string;
  readonly host: InstanceHost;
  readonly dir: string;
}

export class Instance {
  readonly service: OwnService;
  readonly name: string;
  /** How a sentence names it: "the program", "the worker", "wallet-2". */
  readonly title: string;
  readonly host: InstanceHost;
  /** The instance's data folder, which the placeholder `{dir}` names. */
  readonly dir: string;
  readonly isWorker: boolean;
  /** The process of the instance's latest start. */
  program: Program | undefined;
  /** The process of the latest start that was seen to take requests. */
  readyProgram: Program | undefined;
  /** The status of the latest response to its `ready` request. */
  readyStatus: number | undefined;
  /** The actions and scheduled jobs that run as commands. They call in its name, and are killed with it. */
  readonly commands: Program[] = [];
  /** Counts its starts in the current run. A process that an earlier run has left is the first. */
  incarnation = 1;
  /** The further ports at which it has taken calls. After a new start, it is ready once it listens at all of them. */
  readonly usedPorts = new Set<number>();
  /** The connections of the harness to its port. Each carries one call. */
  private readonly connections = new Set<Socket>();

  constructor(service: OwnService, { name, host, dir }: Placement) {
    this.service = service;
    this.name = name;
    this.title = name === PROGRAM || name === service.kind ? `the ${name}` : name;
    this.host = host;
    this.dir = dir;
    this.isWorker = service.kind === 'worker';
  }

  get isRunning(): boolean {
    return this.program?.isRunning === true;
  }

  get hasOpenCall(): boolean {
    return this.connections.size > 0;
  }

  get pids(): readonly number[] {
    return [this.program, ...this.commands].flatMap((each) => (each?.isRunning ? each.process.tree() : []));
  }

  /** Connects to `calledPort` if that is among the service's further `ports`, and else to its main port. Returns undefined if nothing listens there. */
  async connect(calledPort?: number): Promise<Socket | undefined> {
    const furtherPort = this.service.ports?.find((port) => port === calledPort);
    const socket = await this.host.network.connect(furtherPort ?? this.host.port).catch(() => undefined);
    if (socket === undefined) return undefined;
    if (furtherPort !== undefined) this.usedPorts.add(furtherPort);
    this.connections.add(socket);
    socket.on('close', () => this.connections.delete(socket));
    return socket.setNoDelay().on('error', () => {});
  }
}
