/**
 * Starts the services of the file that have a `run`, such as a real queue in place of a mock. They share the program's clock, and
 * no kill hits them. The harness passes the program's calls on to them.
 */
import type { AddressInfo } from 'node:net';
import { CouldNotRun } from '../../io/could-not-run.ts';
import type { Values } from '../../io/values.ts';
import type { Scheduler } from '../clock/scheduler.ts';
import type { Spec } from '../file/spec.ts';
import type { Deployment } from './deployment.ts';
import type { Processes } from './processes.ts';

interface Host {
  readonly spec: Spec;
  readonly deployment: Deployment;
  readonly values: Values;
  readonly scheduler: Scheduler;
  readonly processes: Pick<Processes, 'startService'>;
  until<T>(work: Promise<T>): Promise<T>;
}

export async function startServices(host: Host): Promise<void> {
  const { site, upstreams } = host.deployment;
  for (const { name, run } of host.spec.services) {
    if (run === undefined) continue;
    /** Finds a free port by listening on one for a moment. */
    const probe = await site.network.listen(0);
    const { port } = probe.address() as AddressInfo;
    await new Promise((resolve) => probe.close(resolve));
    const values: Values = (placeholder) => (placeholder === 'port' ? port : host.values(placeholder));
    const program = host.processes.startService(run, values);
    const connect = () => site.network.connect(port);
    const isListening = async () => {
      const socket = await connect().catch(() => undefined);
      socket?.destroy();
      return socket !== undefined;
    };
    const isReady = await host.until(program.process.ready(isListening, host.spec.limits.runMs));
    if (!isReady) throw new CouldNotRun('adapter', `the service ${name} did not listen on {port}: ${program.said}`);
    upstreams.set(name, () => host.scheduler.holding(connect));
  }
}
