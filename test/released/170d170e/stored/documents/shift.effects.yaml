format: composite-finality/effects
version: 2
passEnv: [STYLE]
serve: { run: python3 shift.py, port: "env:PORT" }
database: { kind: postgres, env: URL, setup: 'psql -q {database.url} -c "create table orders (id text primary key); create table jobs (id text, until timestamptz); create table credit (id text)"' }
actions:
  pay: { call: "POST /pay/{order}" }
books:
  credit: { sql: "select id from credit where id = '{order}'" }
