format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: node mail-sweep.mjs web, port: "env:PORT", ready: GET /health }
  worker:
    run: node mail-sweep.mjs worker
  database: { kind: postgres, env: DATABASE_URL }
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
passEnv: [REPAIRED]
clock: 10m
effects:
  mail: { at: provider, same: ref, do: POST /emails }
actions:
  queue: { call: POST /mails, body: { id: "{order}" }, makes: mail, pending: { status: 200 } }
