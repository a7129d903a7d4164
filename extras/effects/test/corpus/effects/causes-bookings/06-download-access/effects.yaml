format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  mail: { at: api, same: order, do: POST /mail }
given:
  - { call: POST /webhook, body: { id: "{order}", amount: 30, topic: created, status: pending } }
actions:
  updated: { call: POST /webhook, body: { id: "{order}", amount: 30, topic: updated, status: paid } }
