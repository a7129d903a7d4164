// A harmless poller to start beside a server: it reads an empty result again and again, in a transaction if it is told to.
const { connect } = await import(
  process.env.DATABASE_URL.startsWith('mysql') ? './wallet-mysql.mjs' : './wallet-postgres.mjs'
);
const LOOK = 'select table_name from (select 1 as table_name) as outbox where 1 = 0';
const statements = process.argv.includes('in-transaction') ? ['begin', LOOK, 'commit'] : [LOOK];

const { db } = await connect();
process.stdout.write('polling\n');
for (;;) {
  for (const statement of statements) await db(statement);
  await new Promise((resolve) => setTimeout(resolve, 20));
}
