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
  message: { at: psp, same: login, do: POST /messages, optional: true }
actions:
  send: { call: POST /send, body: { id: "{order}", phone: 555-0100, code: "481516" } }
  dispatch: { run: python3 app.py dispatch, after: send }
