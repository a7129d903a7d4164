format: composite-finality/effects
version: 3
passEnv: [STYLE]
env: { PARTNER_URL: "mysql://{db.user}:{db.password}@{db.host}:{db.port}/partner" }
services:
  coordinator: { run: node transfer.mjs, port: "env:PORT" }
  db:
    kind: mysql
    env: BANK_URL
    setup: mariadb --no-defaults --skip-ssl -h{db.host} -P{db.port} -u{db.user} --password={db.password} {db.name} < setup.sql
actions:
  transfer: { call: "POST /transfers/{order}" }
books:
  debit: { sql: "select id from debit where id = '{order}'" }
  credit: { sql: "select id from partner.credit where id = '{order}'" }
always:
  debit-has-credit: { sql: "select id from debit where id not in (select id from partner.credit)" }
