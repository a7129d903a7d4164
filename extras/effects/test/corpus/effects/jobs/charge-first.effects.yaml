format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: python3 -B charge-first.py web, port: "env:PORT", ready: GET /health }
  worker:
    run: python3 -B charge-first.py worker
  database: { kind: postgres, env: DATABASE_URL }
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
passEnv: [REPAIRED]
effects:
  stock: { at: provider, same: ref, do: POST /reservations, undo: POST /releases }
  charge: { at: provider, same: ref, do: POST /charges }
actions:
  pay: { call: POST /payments, body: { id: "{order}" }, makes: [stock, charge], pending: { status: 200 } }
books:
  stock: { sql: "select id from payments where order_id = '{order}' and state = 'complete'" }
  charge: { sql: "select id from payments where order_id = '{order}' and state = 'complete'" }
