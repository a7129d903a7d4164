format: composite-finality/effects
version: 3
passEnv: [TWIN]
oneHost: true
services:
  program: { run: node capital.mjs, port: "env:PORT", ready: GET /health }
  database:
    kind: mysql
    env: DATABASE_URL
    setup: mariadb -h{database.host} -P{database.port} -u{database.user} --password={database.password} {database.name} < capital.sql
actions:
  try: { call: POST /try, body: { id: "{order}", customer: alice, price: 100 }, failed: { status: 409 }, holds: payment }
  confirm: { call: POST /confirm, body: { id: "{order}", customer: alice, price: 100 }, failed: { status: 409 }, makes: payment, after: try }
  cancel: { call: POST /cancel, body: { id: "{order}", customer: alice, price: 100 }, failed: { status: 409 }, undoes: payment }
books:
  payment: { sql: "select state from trades where id = '{order}'", state: /state, held: [tried], stands: [confirmed], gone: [cancelled] }
always:
  money-adds-up:
    sql: select (select sum(balance) from accounts) + (select coalesce(sum(amount), 0) from trades where state = 'tried') as total having total <> 1000
  shop-has-the-confirmed:
    sql: select balance from accounts where id = 'shop' and balance <> (select coalesce(sum(amount), 0) from trades where state = 'confirmed')
