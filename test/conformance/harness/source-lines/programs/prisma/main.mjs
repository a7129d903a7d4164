// Prisma 7 on MariaDB's own driver, first with one request at a time, and then with two in one batch.
import { PrismaMariaDb } from '@prisma/adapter-mariadb';
import { PrismaClient } from './generated/client.ts';

const db = new PrismaClient({ adapter: new PrismaMariaDb(`${process.env.DATABASE_URL}?minimumIdle=1`) });
await db.$executeRaw`CREATE TABLE Hold (id varchar(40) PRIMARY KEY, amount int)`;
await db.$executeRaw`INSERT INTO Hold VALUES ('a', 1), ('b', 2), ('c', 3)`;
await db.$transaction(async (transaction) => {
  await transaction.hold.findUnique({ where: { id: 'mark-transaction' } });
});
for (let round = 0; round < 2; round++) {
  await db.hold.findMany({ where: { id: { not: 'mark-rows' } } });
  await db.$executeRaw`INSERT INTO Hold VALUES (${'mark-upsert'}, 1) ON DUPLICATE KEY UPDATE amount = amount + 1`;
}
const first = async () => await db.hold.findUnique({ where: { id: 'mark-first-in-batch' }, select: { id: true } });
const second = async () => await db.hold.findUnique({ where: { id: 'mark-second-in-batch' } });
await Promise.all([first(), second()]);
await db.$disconnect();
