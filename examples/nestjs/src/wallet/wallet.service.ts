import { Injectable } from '@nestjs/common';
// biome-ignore lint/style/useImportType: NestJS injects by the class of a parameter.
import { DataSource, type EntityManager } from 'typeorm';
import type { Payment } from './payment';
import { Account, Reservation } from './wallet.entity';

@Injectable()
export class WalletService {
  constructor(private readonly dataSource: DataSource) {}

  reserve(key: string, { account, amount, currency }: Payment): Promise<boolean> {
    return this.withReservation(key, async (db, known) => {
      if (known) return known.state !== 'released';
      if (currency !== 'EUR') return false;
      const payer = await db.findOne(Account, { where: { name: account }, lock: { mode: 'pessimistic_write' } });
      if (!payer || !(amount > 0 && amount <= payer.available)) return false;
      await db.update(Account, { name: account }, { available: payer.available - amount });
      await db.insert(Reservation, { key, state: 'held', account, amount });
      return true;
    });
  }

  post(key: string): Promise<boolean> {
    return this.withReservation(key, async (db, known) => {
      if (!known || known.state === 'released') return false;
      await db.update(Reservation, { key }, { state: 'posted' });
      return true;
    });
  }

  release(key: string): Promise<void> {
    return this.withReservation(key, async (db, known) => {
      // A reserve may still be on its way, and must find the key closed.
      if (!known) await db.insert(Reservation, { key, state: 'released' });
      if (known?.state !== 'held') return;
      await db.update(Reservation, { key }, { state: 'released' });
      await db.increment(Account, { name: known.account }, 'available', known.amount);
    });
  }

  isPosted(key: string): Promise<boolean> {
    return this.dataSource.manager.existsBy(Reservation, { key, state: 'posted' });
  }

  /** The transactions for one key take turns, also before it has a row. */
  private withReservation<T>(key: string, work: (db: EntityManager, known: Reservation | null) => Promise<T>) {
    return this.dataSource.transaction(async (db) => {
      await db.query('SELECT pg_advisory_xact_lock(hashtext($1))', [key]);
      return work(db, await db.findOneBy(Reservation, { key }));
    });
  }
}
