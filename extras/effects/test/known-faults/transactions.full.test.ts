/** The programs in extras/effects/test/corpus/effects/transactions/, after public reports about XA, TCC, brokers and documents. */
import { beforeAll } from 'vitest';
import { servers } from '../stores/servers.ts';
import { TRANSACTIONS } from './batches.ts';
import { replayerOf } from './replay.ts';

const replayer = replayerOf(TRANSACTIONS);
const { rabbitmq, mongodb } = servers();

beforeAll(async () => {
  TRANSACTIONS.ports?.set(5672, await rabbitmq()).set(27_017, await mongodb());
});

replayer.testReplays();
replayer.testSearches();
