format: composite-finality/effects
version: 2
clock: 2d
serve: { run: python3 app.py, port: "env:PORT" }
env: { DATA_DIR: "{dir}" }
passEnv: [TWIN]
answers: { failed: { status: 409 } }
redis: { env: REDIS_URL }
services:
  psp: { env: PROVIDER_URL }
effects:
  transfer: { at: psp, same: order, do: POST /transfers, optional: true }
actions:
  delivered: { call: POST /delivered, body: { id: "{order}", amount: 900 } }
  reconcile: { run: python3 app.py reconcile, after: delivered }
