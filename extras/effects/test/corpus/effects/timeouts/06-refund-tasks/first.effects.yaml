format: composite-finality/effects
version: 3
clock: 2d
oneHost: true
services:
  program: { run: python3 app.py, port: "env:PORT" }
  psp: { env: PROVIDER_URL, key: "header:Idempotency-Key", expires: { key: 24h } }
env: { DATA_DIR: "{dir}" }
passEnv: [TWIN]
answers: { failed: { status: 409 } }
effects:
  payback: { at: psp, same: order, do: POST /refunds, optional: true }
actions:
  refund: { call: POST /refund, body: { id: "{order}", amount: 20 } }
  work: { run: python3 app.py work, after: refund }
