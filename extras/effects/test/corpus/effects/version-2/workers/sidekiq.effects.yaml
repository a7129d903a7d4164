format: composite-finality/effects
version: 2
passEnv: [STYLE]
serve: { run: ruby sidekiq_shop.rb, port: "env:PORT" }
worker: sidekiq --require ./sidekiq_shop.rb --concurrency 2
redis: { env: REDIS_URL }
services:
  bank: { env: BANK_URL, key: "header:Idempotency-Key" }
effects:
  charge: { at: bank, do: POST /charges }
actions:
  pay: { call: "POST /pay/{order}", pending: { status: 202 } }
