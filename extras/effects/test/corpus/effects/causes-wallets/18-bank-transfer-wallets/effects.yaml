format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
given:
  - { call: POST /accounts, body: { id: "{order}", balance: 100 } }
actions:
  webhook:
    call: POST /webhook
    body: { id: "{order}", account: "{order}", amount: 30 }
books:
  transaction:
    sql: select id from transactions where id = '{order}'
always:
  balance-adds-up:
    sql: select * from accounts a where balance <> 100 + (select coalesce(sum(amount), 0) from transactions where account = a.id)
