format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: node backup-lease.mjs web, port: "env:PORT", ready: GET /health }
  worker:
    run: node backup-lease.mjs worker
  redis: { kind: redis, env: REDIS_URL }
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
passEnv: [REPAIRED]
clock: 10m
effects:
  export: { at: provider, same: ref, do: POST /exports }
  mail: { at: provider, same: ref, do: POST /emails }
actions:
  backup: { call: POST /backups, body: { id: "{order}" }, makes: [export, mail], pending: { status: 200 } }
