format: composite-finality/effects
version: 2
passEnv: [STYLE]
serve: { run: node transfer.mjs, port: "env:PORT" }
env: { PARTNER_URL: "mysql://{database.user}:{database.password}@{database.host}:{database.port}/partner" }
database:
  kind: mysql
  env: BANK_URL
  setup: mariadb -h{database.host} -P{database.port} -u{database.user} --password={database.password} {database.name} < setup.sql
actions:
  transfer: { call: "POST /transfers/{order}" }
books:
  debit: { sql: "select id from debit where id = '{order}'" }
  credit: { sql: "select id from partner.credit where id = '{order}'" }
always:
  debit-has-credit: { sql: "select id from debit where id not in (select id from partner.credit)" }
