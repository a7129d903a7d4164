format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: node campaign-done.mjs web, port: "env:PORT", ready: GET /health }
  worker:
    run: node campaign-done.mjs worker
  redis: { kind: redis, env: REDIS_URL }
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
passEnv: [REPAIRED]
effects:
  push: { at: provider, same: ref, do: POST /pushes, atLeastOnce: true }
  mail: { at: provider, same: ref, do: POST /emails }
actions:
  launch: { call: POST /campaigns, body: { id: "{order}" }, makes: [push, mail], pending: { status: 200 } }
