format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: node housekeeping.mjs web, port: "env:PORT", ready: GET /health, fresh: true }
  worker:
    run: node housekeeping.mjs worker
  redis: { kind: redis, env: REDIS_URL }
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
passEnv: [REPAIRED]
clock: 1h
effects:
  mail: { at: provider, same: ref, do: POST /emails }
actions:
  subscribe: { call: POST /settings, body: { id: "{order}" }, makes: mail, pending: { status: 200 } }
# The recipient is one setting for the whole installation, so there is no second customer.
without: [rival, followed, together, overlap-other]
