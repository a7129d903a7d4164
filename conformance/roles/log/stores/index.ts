/** Every store behind a server, by its name on the command line. */
import { ETCD } from './etcd.ts';
import { MYSQL } from './mysql.ts';
import { NATS } from './nats.ts';
import { POSTGRES } from './postgres.ts';
import { REDIS } from './redis.ts';
import type { Store } from './store.ts';

export const STORES: Readonly<Record<string, Store>> = {
  etcd: ETCD,
  mysql: MYSQL,
  nats: NATS,
  postgres: POSTGRES,
  redis: REDIS,
};
