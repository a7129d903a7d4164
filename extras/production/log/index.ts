/** Lists the stores that run as a server, from which `finality test log` picks one by the scheme of its URL. SQLite is a file, and is handled apart. */
import { ETCD } from './etcd.ts';
import { MYSQL } from './mysql.ts';
import { NATS } from './nats.ts';
import { POSTGRES } from './postgres.ts';
import { REDIS } from './redis.ts';
import type { Store } from './store.ts';

export const STORES: readonly Store[] = [ETCD, MYSQL, NATS, POSTGRES, REDIS];
