import { eq, sql } from 'drizzle-orm';
import type { NodePgDatabase } from 'drizzle-orm/node-postgres';
import express, { type Router } from 'express';
import { accounts, reservations } from './schema.js';

export interface Payment {
  readonly account: string;
  readonly amount: number;
}

type Reservation = typeof reservations.$inferSelect;

export class Wallet {
  constructor(private readonly db: NodePgDatabase) {}

  reserve(key: string, { account, amount }: Payment): Promise<boolean> {
    return this.withReservation(key, async (tx, known) => {
      if (known) return known.state !== 'released';
      const [payer] = await tx.select().from(accounts).where(eq(accounts.name, account)).for('update');
      if (!payer || !(amount > 0 && amount <= payer.available)) return false;
      await tx
        .update(accounts)
        .set({ available: payer.available - amount })
        .where(eq(accounts.name, account));
      await tx.insert(reservations).values({ key, state: 'held', account, amount });
      return true;
    });
  }

  post(key: string): Promise<boolean> {
    return this.withReservation(key, async (tx, known) => {
      if (!known || known.state === 'released') return false;
      await tx.update(reservations).set({ state: 'posted' }).where(eq(reservations.key, key));
      return true;
    });
  }

  release(key: string): Promise<void> {
    return this.withReservation(key, async (tx, known) => {
      if (!known) await tx.insert(reservations).values({ key, state: 'released', account: '', amount: 0 });
      if (known?.state !== 'held') return;
      await tx.update(reservations).set({ state: 'released' }).where(eq(reservations.key, key));
      const available = sql`${accounts.available} + ${known.amount}`;
      await tx.update(accounts).set({ available }).where(eq(accounts.name, known.account));
    });
  }

  async find(key: string, db = this.db): Promise<Reservation | undefined> {
    const [known] = await db.select().from(reservations).where(eq(reservations.key, key));
    return known;
  }

  private withReservation<T>(key: string, work: (tx: NodePgDatabase, known?: Reservation) => Promise<T>): Promise<T> {
    return this.db.transaction(async (tx) => {
      await tx.execute(sql`SELECT pg_advisory_xact_lock(hashtext(${key}))`);
      return work(tx, await this.find(key, tx));
    });
  }
}

export const routesOf = (wallet: Wallet): Router =>
  express.Router().get('/reservations/:key', ({ params }, response, next) => {
    wallet.find(params.key).then((known) => (known ? response.json(known) : response.sendStatus(404)), next);
  });
