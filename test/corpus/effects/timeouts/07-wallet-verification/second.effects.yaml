format: composite-finality/effects
version: 2
clock: 2d
serve: { run: python3 app.py, port: "env:PORT" }
env: { DATA_DIR: "{dir}" }
passEnv: [TWIN]
answers: { failed: { status: 409 } }
services:
  psp: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
effects:
  return: { at: psp, same: deposit, do: POST /returns }
actions:
  start: { call: POST /start, body: { id: "v-{order}" } }
  deposit:
    call: POST /deposit
    body: { id: "{order}", check: "v-{order}", amount: 138 }
    after: start
    makes: return
  repay: { run: python3 app.py repay, after: deposit }
