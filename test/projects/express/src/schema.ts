import { integer, pgTable, text } from 'drizzle-orm/pg-core';

export const accounts = pgTable('accounts', { name: text().primaryKey(), available: integer().notNull() });

export const reservations = pgTable('reservations', {
  key: text().primaryKey(),
  state: text({ enum: ['held', 'posted', 'released'] }).notNull(),
  account: text().notNull(),
  amount: integer().notNull(),
});

export const MIGRATION = `
  CREATE TABLE IF NOT EXISTS accounts (name text PRIMARY KEY, available integer NOT NULL);
  CREATE TABLE IF NOT EXISTS reservations (key text PRIMARY KEY, state text NOT NULL, account text NOT NULL, amount integer NOT NULL)`;
