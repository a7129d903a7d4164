/**
 * Starts and stops the databases, Redis servers and brokers that an effects file lists (`spec.installed`), for `runner.ts`. Starting a database server or a
 * broker is slow, so each job keeps one of each for the whole search. A database on the user's own `server` is shared by all jobs. Redis is started anew for
 * each deployment. `Followers` is a job's virtual clock with the processes that follow it, and a `Site` has the job's ports and network.
 */

import type { Followers } from '../../../conformance/harness/clock/followers.ts';
import {
  type InstalledService,
  isBroker,
  isDatabase,
  type Spec,
} from '../../../conformance/harness/effects-file/spec.ts';
import { DatabaseServer } from '../../../conformance/harness/stores/server.ts';
import type { Broker } from '../brokers/broker.ts';
import { newBroker } from '../brokers/index.ts';
import { Database, type DatabaseOptions } from '../database/database.ts';
import { Redis } from '../database/redis.ts';
import type { OpenableServer } from '../drivers/deployment.ts';
import { BrokerEdge } from '../edges/broker-edge.ts';
import type { Site } from '../sandbox/site.ts';

export interface ServersOfJob {
  /** Erlang ends if its clock goes back, so the clock of a job with a broker never does. */
  readonly mayResetClock: boolean;
  /** Starts the servers ahead of the job's first run. It never rejects, since that run reports any error. */
  start(): Promise<void>;
  /** Makes the stores and broker connections of one deployment. `followers` is undefined if the deployment runs in real time. */
  newStores(followers: Followers | undefined): readonly OpenableServer[];
}

/** What a job has of one installed service. */
interface Installation {
  start?(): Promise<unknown>;
  newStore(followers: Followers | undefined): OpenableServer;
}

export class InstalledServers {
  private readonly spec: Spec;
  private readonly folder: string;
  private readonly databases: DatabaseServer[] = [];
  private readonly brokers: Broker[] = [];

  /** `folder` is the temporary folder of the search. */
  constructor(spec: Spec, folder: string) {
    this.spec = spec;
    this.folder = folder;
  }

  forJob(site: Site, followers: Followers | undefined, options: DatabaseOptions): ServersOfJob {
    const installations = this.spec.installed.map((service) => this.install(service, site, followers, options));
    const start = async () => void (await Promise.allSettled(installations.map((each) => each.start?.())));
    return {
      mayResetClock: !this.spec.installed.some(isBroker),
      start,
      newStores: (ofDeployment) => {
        /** The stores of a deployment are opened one after another, and their servers need not wait for that. */
        void start();
        return installations.map(({ newStore }) => newStore(ofDeployment));
      },
    };
  }

  /** Warnings about what has changed on the user's own database servers during the search. */
  async takeChanges(): Promise<readonly string[]> {
    return (await Promise.all(this.databases.map((server) => server.takeChanges()))).flat();
  }

  async close(): Promise<void> {
    await Promise.all([...this.databases, ...this.brokers].map((server) => server.close()));
  }

  private install(
    service: InstalledService,
    site: Site,
    followers: Followers | undefined,
    options: DatabaseOptions,
  ): Installation {
    if (service.kind === 'rabbitmq' || service.kind === 'nats') {
      const setting = { parent: this.folder, network: site.network, clock: followers?.clock.environment };
      const broker = newBroker(service.kind, setting);
      this.brokers.push(broker);
      followers?.clock.jumpListeners.push((ms) => broker.noticeJump(ms));
      followers?.brokers.push(broker);
      return { start: () => broker.start(), newStore: () => new BrokerEdge(service, broker) };
    }
    if (!isDatabase(service))
      return { newStore: (ofDeployment) => new Redis(service, ofDeployment?.clock.environment) };
    const shared = this.databases.find(({ written }) => written === service && service.server !== undefined);
    const server =
      shared ?? new DatabaseServer(service, this.folder, followers?.clock.environment, site.topology.hasOwnHosts);
    if (shared === undefined) this.databases.push(server);
    return { start: () => server.account(), newStore: () => new Database(service, server, options) };
  }
}
