format: composite-finality/effects
version: 2
passEnv: [STYLE]
serve: { run: python3 -B celery_shop.py, port: "env:PORT" }
worker: python3 -B -m celery -A celery_shop worker --concurrency 1 --without-mingle --without-gossip
redis: { env: REDIS_URL }
services:
  bank: { env: BANK_URL, key: "header:Idempotency-Key" }
effects:
  charge: { at: bank, do: POST /charges }
actions:
  pay: { call: "POST /pay/{order}", pending: { status: 202 } }
