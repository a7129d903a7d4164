format: composite-finality/effects
version: 3
passEnv: [STYLE]
services:
  program: { run: "sh bitronix.sh", port: "env:PORT" }
  database:
    kind: mysql
    setup: mariadb --no-defaults --skip-ssl -h{database.host} -P{database.port} -u{database.user} --password={database.password} {database.name} < setup.sql
env:
  JDBC_URL: "jdbc:mariadb://{database.host}:{database.port}"
  DATABASE: "{database.name}"
  LOGIN: "user={database.user}&password={database.password}"
  JOURNAL_DIR: "{dir}"
actions:
  transfer: { call: "POST /transfers/{order}" }
books:
  debit: { sql: "select id from debit where id = '{order}'" }
  credit: { sql: "select id from partner.credit where id = '{order}'" }
always:
  debit-has-credit: { sql: "select id from debit where id not in (select id from partner.credit)" }
