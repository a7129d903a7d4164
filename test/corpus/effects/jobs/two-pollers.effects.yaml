format: composite-finality/effects
version: 2
serve: { run: node two-pollers.mjs web, port: "env:PORT", ready: GET /health }
worker: node two-pollers.mjs worker
passEnv: [REPAIRED]
database: { kind: postgres, env: DATABASE_URL }
clock: 10m
services:
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
effects:
  mail: { at: provider, same: ref, do: POST /emails }
actions:
  notify: { call: POST /notifications, body: { id: "{order}" }, makes: mail, pending: { status: 200 } }
workers: 2
