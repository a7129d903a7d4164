/**
 * Runs a NATS server with JetStream, and empties it between runs. The server is written in Go, which bypasses the C library, so the usual preload
 * cannot give it the virtual clock. It gets the clock from the *launcher*, which traces its system calls, or where that does not work from
 * `conformance/harness/clock/library/go.c`. In the second case the harness cannot see its timers (`hidden`).
 */
import { delimiter } from 'node:path';
import { whyLibraryCannotReach } from '../../../conformance/harness/clock/executables.ts';
import { doesLauncherWork } from '../../../conformance/harness/clock/launcher-trial.ts';
import { installedPath } from '../../../conformance/harness/stores/server-workspace.ts';
import { undefinedIfThrows } from '../../../conformance/io/launch/tree.ts';
import { NatsAdmin } from './nats-admin.ts';
import { NatsTraffic } from './nats-traffic.ts';
import { NatsWire } from './nats-wire.ts';
import type { SocketsAndHandler } from './relayed-connection.ts';
import { BrokerServer } from './server.ts';
import { awaitStart } from './workspace.ts';

/** Debian puts the server where only root has it on the PATH. */
const PACKAGE_FOLDER = '/usr/sbin';

/** The long times keep the server from giving up on a client while one of its messages is held. */
const configuration = (port: number, token: string): string => `
listen: "127.0.0.1:${port}"
authorization { token: "${token}", timeout: 86400 }
jetstream { store_dir: "data" }
ping_interval: "24h"
write_deadline: "24h"
`;

const serverPath = (): string =>
  installedPath('nats-server', [...(process.env.PATH ?? '').split(delimiter), PACKAGE_FOLDER]);

/** Returns why the installed server cannot follow the virtual clock, or undefined if it can. */
export const whyNatsIgnoresClock = (): string | undefined => {
  const why = undefinedIfThrows(() => whyLibraryCannotReach(serverPath(), { allowsGo: true }));
  return why === undefined || doesLauncherWork() ? undefined : `${why}, and this machine cannot trace it`;
};

export class Nats extends BrokerServer<NatsWire> {
  readonly timers = this.setting.clock === undefined || doesLauncherWork() ? 'published' : 'hidden';
  readonly hasDeadLetterRoute = false;
  private readonly traffic = new NatsTraffic();
  private admin: NatsAdmin | undefined;

  noticeJump(ms: number): void {
    this.traffic.sinceMessageIdMs += ms;
    /** Go looks at its timers whenever it has work. */
    if (this.timers === 'hidden') this.admin?.ping();
  }

  protected async launch(port: number): Promise<void> {
    const { workspace: site } = this;
    this.admin = undefined;
    const withoutLauncher = this.timers === 'hidden' && { FINALITY_GO: '1' };
    const variables = this.setting.clock && { ...this.setting.clock, ...withoutLauncher, GOMAXPROCS: '1' };
    const server = site.start(
      serverPath(),
      ['--config', site.write('nats.conf', configuration(port, site.password))],
      variables,
    );
    await awaitStart('NATS', server, async () => server.output.stderr.includes('Server is ready'));
    this.admin = new NatsAdmin(
      (await this.setting.network.connect(port)).on('error', () => {}),
      site.password,
    );
  }

  protected newWire(ends: SocketsAndHandler): NatsWire {
    return new NatsWire(ends, this.workspace.password, this.traffic);
  }

  protected async isEmpty(): Promise<boolean> {
    const streams = await (await this.connectedAdmin()).streams();
    return streams.every(({ state }) => state.messages === 0);
  }

  protected async removeMessages(): Promise<boolean> {
    const admin = await this.connectedAdmin();
    const streams = await admin.streams();
    /** A purge leaves the ids, so the next schedule's messages could be dropped as duplicates. */
    if (streams.some(({ config }) => this.traffic.sinceMessageIdMs <= (config.duplicate_window ?? 0) / 1e6))
      return false;
    for (const stream of streams) {
      const consumers = await admin.consumersOf(stream);
      if (consumers.some((consumer) => consumer.num_ack_pending > 0)) return false;
    }
    for (const stream of streams) if (stream.state.messages > 0 && !(await admin.purge(stream))) return false;
    this.traffic.forget();
    return true;
  }

  protected async removeEverything(): Promise<void> {
    const admin = await this.connectedAdmin();
    for (const stream of await admin.streams()) await admin.delete(stream);
    this.traffic.forget();
  }

  private async connectedAdmin(): Promise<NatsAdmin> {
    await this.start();
    if (this.admin === undefined || this.admin.isClosed)
      this.admin = new NatsAdmin(await this.connect(), this.workspace.password);
    return this.admin;
  }
}
