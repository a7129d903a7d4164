format: composite-finality/effects
version: 3
clock: 2d
oneHost: true
services:
  program: { run: python3 app.py, port: "env:PORT" }
  redis: { kind: redis, env: REDIS_URL }
  psp: { env: PROVIDER_URL }
env: { DATA_DIR: "{dir}" }
passEnv: [TWIN]
answers: { failed: { status: 409 } }
effects:
  transfer: { at: psp, same: order, do: POST /transfers, optional: true }
actions:
  delivered: { call: POST /delivered, body: { id: "{order}", amount: 900 } }
  reconcile: { run: python3 app.py reconcile, after: delivered }
