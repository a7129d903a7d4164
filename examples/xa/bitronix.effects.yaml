format: composite-finality/effects
version: 2
passEnv: [STYLE]
serve: { run: "sh bitronix.sh", port: "env:PORT" }
env:
  JDBC_URL: "jdbc:mariadb://{database.host}:{database.port}"
  DATABASE: "{database.name}"
  LOGIN: "user={database.user}&password={database.password}"
  JOURNAL_DIR: "{dir}"
database:
  kind: mysql
  setup: mariadb -h{database.host} -P{database.port} -u{database.user} --password={database.password} {database.name} < setup.sql
actions:
  transfer: { call: "POST /transfers/{order}" }
books:
  debit: { sql: "select id from debit where id = '{order}'" }
  credit: { sql: "select id from partner.credit where id = '{order}'" }
always:
  debit-has-credit: { sql: "select id from debit where id not in (select id from partner.credit)" }
