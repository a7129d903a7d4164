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
  event: { at: psp, same: message, do: POST /events }
actions:
  publish: { call: POST /publish, body: { id: "{order}", text: viewing booked }, makes: event, pending: { status: 200 } }
  deliver: { run: python3 app.py deliver, after: publish }
