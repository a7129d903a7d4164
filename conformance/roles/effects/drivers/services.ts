/** The services that have a `run`, such as a queue: they start with the deployment and share its clock, and no kill hits them. */
import type { AddressInfo } from 'node:net';
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import type { Values } from '../../../../io/values.ts';
import type { Spec } from '../file/spec.ts';
import type { Deployment } from './deployment.ts';
import type { Processes } from './processes.ts';

interface Host {
  readonly spec: Spec;
  readonly deployment: Deployment;
  readonly values: Values;
  readonly processes: Pick<Processes, 'startService'>;
  until<T>(work: Promise<T>): Promise<T>;
}

export async function startServices(host: Host): Promise<void> {
  const { site, upstreams } = host.deployment;
  for (const { name, run } of host.spec.services) {
    if (run === undefined) continue;
    const probe = await site.network.listen(0);
    const { port } = probe.address() as AddressInfo;
    await new Promise((resolve) => probe.close(resolve));
    const program = host.processes.startService(run, (each) => (each === 'port' ? port : host.values(each)));
    const connect = () => site.network.connect(port);
    const isServing = async () => (await connect().catch(() => undefined))?.destroy() !== undefined;
    if (!(await host.until(program.process.ready(isServing, host.spec.limits.runMs))))
      throw new CouldNotRun('adapter', `the service ${name} did not listen on {port}: ${program.said}`);
    upstreams.set(name, connect);
  }
}
