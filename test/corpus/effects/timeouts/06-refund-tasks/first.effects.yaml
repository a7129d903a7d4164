format: composite-finality/effects
version: 2
clock: 2d
serve: { run: python3 app.py, port: "env:PORT" }
env: { DATA_DIR: "{dir}" }
passEnv: [TWIN]
answers: { failed: { status: 409 } }
services:
  psp: { env: PROVIDER_URL, key: "header:Idempotency-Key", expires: { key: 24h } }
effects:
  payback: { at: psp, same: order, do: POST /refunds, optional: true }
actions:
  refund: { call: POST /refund, body: { id: "{order}", amount: 20 } }
  work: { run: python3 app.py work, after: refund }
