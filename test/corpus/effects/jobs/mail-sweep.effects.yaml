format: composite-finality/effects
version: 2
serve: { run: node mail-sweep.mjs web, port: "env:PORT", ready: GET /health }
worker: node mail-sweep.mjs worker
passEnv: [REPAIRED]
database: { kind: postgres, env: DATABASE_URL }
clock: 10m
services:
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
effects:
  mail: { at: provider, same: ref, do: POST /emails }
actions:
  queue: { call: POST /mails, body: { id: "{order}" }, makes: mail, pending: { status: 200 } }
