format: composite-finality/effects
version: 3
passEnv: [TWIN]
oneHost: true
services:
  # The queue has a fixed name, so each schedule starts with an empty one. Run with --jobs 1.
  program: { run: node intake.mjs, port: "env:PORT", ready: GET /health, fresh: true }
  worker:
    run: PORT=0 node billing.mjs
  database: { kind: postgres, env: DATABASE_URL, setup: "psql -q -v ON_ERROR_STOP=1 -f schema.sql {database.url}" }
setup: node ../shared/delete-queue.mjs readings
allow: [5672]
env: { AMQP_URL: "amqp://127.0.0.1:5672" }
actions:
  first: { call: POST /readings, body: { id: "{order}-1", meter: m1, units: 5 }, makes: first }
  second: { call: POST /readings, body: { id: "{order}-2", meter: m1, units: 7 }, makes: second, after: first }
books:
  first: { sql: "select units from readings where id = '{order}-1'" }
  second: { sql: "select units from readings where id = '{order}-2'" }
always:
  meter-adds-up: { sql: "select * from meters where units <> (select coalesce(sum(units), 0) from readings)" }
