format: composite-finality/effects
version: 3
passEnv: [STYLE]
services:
  shop: { run: node bullmq-shop.mjs, port: "env:PORT" }
  worker: { run: node bullmq-shop.mjs work }
  queue: { kind: redis, env: REDIS_URL }
  bank: { env: BANK_URL, key: "header:Idempotency-Key" }
effects:
  charge: { at: bank, do: POST /charges }
actions:
  pay: { call: "POST /pay/{order}", pending: { status: 202 } }
