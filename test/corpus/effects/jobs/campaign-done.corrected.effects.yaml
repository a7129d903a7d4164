format: composite-finality/effects
version: 2
serve: { run: node campaign-done.mjs web, port: "env:PORT", ready: GET /health }
worker: node campaign-done.mjs worker
passEnv: [REPAIRED]
redis: { env: REDIS_URL }
services:
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
effects:
  push: { at: provider, same: ref, do: POST /pushes, atLeastOnce: true }
  mail: { at: provider, same: ref, do: POST /emails }
actions:
  launch: { call: POST /campaigns, body: { id: "{order}" }, makes: [push, mail], pending: { status: 200 } }
