format: composite-finality/effects
version: 3
clock: 2d
oneHost: true
services:
  program: { run: python3 app.py, port: "env:PORT" }
  psp: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
env: { DATA_DIR: "{dir}" }
passEnv: [TWIN]
answers: { failed: { status: 409 } }
effects:
  return: { at: psp, same: deposit, do: POST /returns }
actions:
  start: { call: POST /start, body: { id: "v-{order}" } }
  deposit:
    call: POST /deposit
    body: { id: "{order}", check: "v-{order}", amount: 138 }
    after: start
    makes: return
    pending: { status: 200 }
  repay: { run: python3 app.py repay, after: deposit }
