format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: node two-pollers.mjs web, port: "env:PORT", ready: GET /health }
  worker:
    run: node two-pollers.mjs worker
    replicas: 2
  database: { kind: postgres, env: DATABASE_URL }
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
passEnv: [REPAIRED]
clock: 10m
effects:
  mail: { at: provider, same: ref, do: POST /emails }
actions:
  notify: { call: POST /notifications, body: { id: "{order}" }, makes: mail, pending: { status: 200 } }
