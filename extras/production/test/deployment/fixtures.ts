/** A site and its stores for one test. They end with it. */
import { onTestFinished } from 'vitest';
import { ProductionSite } from './site.ts';
import { EtcdCluster, Postgres } from './stores.ts';

/** Only for what never comes: a busy machine is no failure. */
export const PATIENCE_MS = 120_000;

function closedAfterTest<Opened extends { close(): Promise<void> }>(opened: Opened): Opened {
  onTestFinished(() => opened.close());
  return opened;
}

export const site = ({ hasDisks = false } = {}): ProductionSite => closedAfterTest(new ProductionSite(hasDisks));
export const postgres = (): Promise<Postgres> => closedAfterTest(new Postgres()).start();
export const etcdCluster = (): Promise<EtcdCluster> => closedAfterTest(new EtcdCluster()).start();
