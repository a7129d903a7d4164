/** Every store behind a server. */
import { ETCD } from './etcd.ts';
import { MYSQL } from './mysql.ts';
import { NATS } from './nats.ts';
import { POSTGRES } from './postgres.ts';
import { REDIS } from './redis.ts';
import type { Store } from './store.ts';

export const STORES: readonly Store[] = [ETCD, MYSQL, NATS, POSTGRES, REDIS];
