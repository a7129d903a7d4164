import { Account, Reservation } from '@wallet/wallet.entity';
import { describeConformance, type Ledger, type StartedDatabase } from 'composite-finality';
import { DataSource } from 'typeorm';
import { createHooks } from './hooks';

let books: DataSource;
afterAll(() => books?.destroy());

// The test starts PostgreSQL, so that it can move the server's clock too.
const database: StartedDatabase = {
  kind: 'postgres',
  setup({ databaseUrl }) {
    books = new DataSource({ type: 'postgres', url: databaseUrl, entities: [Account, Reservation], synchronize: true });
    return books.initialize();
  },
};

const ledger: Ledger = {
  open: ({ account, funds }) => books.manager.insert(Account, { name: account, available: funds }),
  balance: async ({ account }) => ({
    free: (await books.manager.findOneByOrFail(Account, { name: account })).available,
    held: await books.manager.sum(Reservation, 'amount', { account, state: 'held' }),
    paid: await books.manager.sum(Reservation, 'amount', { account, state: 'posted' }),
  }),
};

const options = { describe, it, database, ledger, store: true };

describeConformance('hooks', createHooks, options);

// A module runs in a process of its own, so a kill also takes its variables, and the clock reaches all its timers.
const cases = ['hooks-restarts', 'hooks-time'];
describeConformance('hooks', 'hooks:module:src/hooks.ts', { ...options, name: 'module', cases });
