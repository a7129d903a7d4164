format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  reservation: { at: api, same: order, do: POST /reserve, undo: POST /release, without: [refused] }
  charge: { at: api, same: order, do: POST /charges, refusal: { status: 200, json: { status: declined } } }
given:
  - { call: POST /create, body: { id: "{order}", amount: 30 } }
actions:
  checkout: { call: POST /checkout, body: { id: "{order}" } }
