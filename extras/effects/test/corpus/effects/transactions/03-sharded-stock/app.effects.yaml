format: composite-finality/effects
version: 3
passEnv: [TWIN]
oneHost: true
services:
  program: { run: node app.mjs, port: "env:PORT", ready: GET /health }
  database:
    kind: mysql
    env: NORTH_URL
    setup: (cat north.sql; echo 'create database south; use south;'; cat south.sql) | mariadb -h{database.host} -P{database.port} -u{database.user} --password={database.password} {database.name}
env: { SOUTH_URL: "mysql://{database.user}:{database.password}@{database.host}:{database.port}/south" }
actions:
  move: { call: POST /moves, body: { id: "{order}", sku: bolt, quantity: 10 }, failed: { status: 409 } }
books:
  sent: { sql: "select id from moves where id = '{order}'" }
  received: { sql: "select id from south.moves where id = '{order}'" }
allOrNone: [sent, received]
always:
  north-adds-up: { sql: "select sku from stock where quantity <> 100 + (select coalesce(sum(quantity), 0) from moves)" }
  south-adds-up: { sql: "select sku from south.stock where quantity <> 100 + (select coalesce(sum(quantity), 0) from south.moves)" }
