format: composite-finality/effects
version: 3
services:
  coordinator: { run: node recovery.mjs, port: "env:PORT", env: { DATA: "{dir}" } }
  db: { kind: postgres, env: DATABASE_URL, setup: "psql -q {db.url} -c 'create table entries (id text)'" }
actions:
  entry: { call: "POST /entries/{order}" }
books:
  entry: { sql: "select id from entries where id = '{order}'" }
