format: composite-finality/effects
version: 2
passEnv: [FIXED]
worker: node runner.mjs worker
database: { kind: postgres, env: DATABASE_URL, setup: "psql {database.url} -f runner.sql" }
redis: { env: REDIS_URL }
actions:
  start: { run: "node runner.mjs trigger {order}", makes: finished, pending: { status: 200 } }
books:
  finished: { sql: "select id from runs where id = '{order}' and status = 'completed'" }
always:
  whole-runs:
    { sql: "select id from runs where status = 'completed' and (select count(*) from records where run = id) <> 3" }
