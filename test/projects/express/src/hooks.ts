import type { CreateHooks } from 'composite-finality';
import { drizzle } from 'drizzle-orm/node-postgres';
import pg from 'pg';
import { type Payment, Wallet } from './wallet.js';

export const createHooks: CreateHooks<Payment> = ({ databaseUrl }) => {
  const pool = new pg.Pool({ connectionString: databaseUrl });
  const wallet = new Wallet(drizzle(pool));
  return {
    reserve: async ({ key, act }) => ((await wallet.reserve(key, act)) ? 'done' : 'refused'),
    post: async ({ key }) => ((await wallet.post(key)) ? 'done' : 'refused'),
    async release({ key }) {
      await wallet.release(key);
      return 'done';
    },
    lookup: async ({ key }) => ((await wallet.find(key))?.state === 'posted' ? 'done' : 'absent'),
    close: () => pool.end(),
  };
};
