format: composite-finality/effects
version: 2
serve: { run: node backup-lease.mjs web, port: "env:PORT", ready: GET /health }
worker: node backup-lease.mjs worker
passEnv: [REPAIRED]
redis: { env: REDIS_URL }
clock: 10m
services:
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
effects:
  export: { at: provider, same: ref, do: POST /exports }
  mail: { at: provider, same: ref, do: POST /emails }
actions:
  backup: { call: POST /backups, body: { id: "{order}" }, makes: [export, mail], pending: { status: 200 } }
