format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  # On PostgreSQL, since no kill can be placed between two statements of SQLite.
  program:
    run: python3 -B -c "import app; app.serve(app.SCHEMA, postgres=True)"
    port: env:PORT
    ready: GET /health
  database: { kind: postgres, env: DATABASE_URL }
actions:
  webhook: { call: POST /webhook, body: { id: "{order}", amount: 30 } }
books:
  event:
    sql: select id from events where id = '{order}'
always:
  credited:
    sql: select * from wallets where balance <> 100 + 30 * (select count(*) from events)
