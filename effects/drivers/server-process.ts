/** Keeps the server under test running: starts it with its worker, and starts it again after a kill or a crash. */
import type { ServerSpec } from '../file/spec.ts';
import type { Client } from './client.ts';
import type { RunContext } from './run-context.ts';
import { settle } from './short-waits.ts';

export class ServerProcess {
  private readonly context: RunContext;
  private readonly server: ServerSpec;
  private readonly client: Client;
  /** Resolves when the latest start responds. */
  private ready: Promise<void> | undefined;

  constructor(context: RunContext, server: ServerSpec, client: Client) {
    this.context = context;
    this.server = server;
    this.client = client;
  }

  /** Several requests may call this at once, and only the first starts the server. */
  async ensureRunning(): Promise<void> {
    const { context } = this;
    await context.time?.downtime;
    const { target } = context;
    /** A process that was killed or has exited must be gone entirely before the next one starts. */
    const isEnding = target?.isKilled === true || target?.process.exit?.code != null;
    if (isEnding) await target.exited;
    context.watchdog.throwIfHalted();
    /** If all actions are commands, there is no server to start, but there may be a worker. */
    const hasOnlyCommands = (this.server.run ?? this.server.url) === undefined;
    if (hasOnlyCommands) this.ready ??= context.workers.ensureRunning();
    /** Another caller may have restarted it during the wait above. */
    const isStillDown = context.target === target && target?.exit !== undefined;
    if (this.ready === undefined || isStillDown) this.start();
    await this.ready;
  }

  /** Waits until the program has settled, and starts it again as often as it ends meanwhile. */
  async awaitIdle(): Promise<void> {
    await this.ensureRunning();
    let incarnation: number;
    do {
      incarnation = this.context.incarnation;
      await settle(this.context);
      await this.ensureRunning();
    } while (incarnation !== this.context.incarnation);
  }

  private start(): void {
    const { context } = this;
    const { target } = context;
    const { run, port, env } = this.server;
    /** The server of an earlier run may be reused. Then the client only connects to it. */
    const isRunning = target !== undefined && target.exit === undefined;
    const hasCrashed = target !== undefined && !isRunning && !target.isKilled;
    if (hasCrashed) context.log.noteCrash(`${target.exit?.text}: ${target.said}`);
    context.watchdog.watch('the start of the server');
    if (run !== undefined && !isRunning) {
      const portVariable = typeof port === 'string' ? { [port.slice('env:'.length)]: '{port}' } : {};
      context.processes.startTarget(run, { ...env, ...portVariable });
    }
    this.ready = context.until(this.open());
  }

  /** The worker may need the tables that the server makes when it starts, so it comes second. */
  private async open(): Promise<void> {
    const { workers, deployment, scheduler } = this.context;
    deployment.isStarting = true;
    await scheduler.holding(() => this.client.open());
    await workers.ensureRunning();
    deployment.isStarting = false;
    await deployment.keep();
  }
}
