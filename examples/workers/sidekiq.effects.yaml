format: composite-finality/effects
version: 3
passEnv: [STYLE]
services:
  shop: { run: ruby sidekiq_shop.rb, port: "env:PORT" }
  worker: { run: sidekiq --require ./sidekiq_shop.rb --concurrency 2 }
  queue: { kind: redis, env: REDIS_URL }
  bank: { env: BANK_URL, key: "header:Idempotency-Key" }
effects:
  charge: { at: bank, do: POST /charges }
actions:
  pay: { call: "POST /pay/{order}", pending: { status: 202 } }
