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
  event: { at: psp, same: message, do: POST /events }
actions:
  publish: { call: POST /publish, body: { id: "{order}", text: viewing booked }, makes: event, pending: { status: 200 } }
  deliver: { run: python3 app.py deliver, after: publish }
