format: composite-finality/effects
version: 2
passEnv: [STYLE]
serve: { run: node bullmq-shop.mjs, port: "env:PORT" }
worker: node bullmq-shop.mjs work
redis: { env: REDIS_URL }
services:
  bank: { env: BANK_URL, key: "header:Idempotency-Key" }
effects:
  charge: { at: bank, do: POST /charges }
actions:
  pay: { call: "POST /pay/{order}", pending: { status: 202 } }
