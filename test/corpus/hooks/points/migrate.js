import pg from 'pg';
const c = new pg.Client({ connectionString: process.env.DATABASE_URL });
await c.connect();
await c.query(`CREATE TABLE IF NOT EXISTS members (id text PRIMARY KEY, points bigint NOT NULL, spent bigint NOT NULL DEFAULT 0);
CREATE TABLE IF NOT EXISTS holds (order_id text PRIMARY KEY, member text, points bigint NOT NULL DEFAULT 0, state text NOT NULL);
CREATE INDEX IF NOT EXISTS holds_member ON holds (member)`);
await c.end();
