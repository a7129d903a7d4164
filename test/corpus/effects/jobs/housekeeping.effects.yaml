format: composite-finality/effects
version: 2
serve: { run: node housekeeping.mjs web, port: "env:PORT", ready: GET /health, fresh: true }
worker: node housekeeping.mjs worker
passEnv: [REPAIRED]
redis: { env: REDIS_URL }
clock: 1h
services:
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
effects:
  mail: { at: provider, same: ref, do: POST /emails }
actions:
  subscribe: { call: POST /settings, body: { id: "{order}" }, makes: mail, pending: { status: 200 } }
# The recipient is one setting for the whole installation, so there is no second customer.
without: [rival, followed, together, overlap-other]
