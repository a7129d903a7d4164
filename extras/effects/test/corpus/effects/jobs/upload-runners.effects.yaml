format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: python3 -B upload-runners.py web, port: "env:PORT", ready: GET /health }
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
passEnv: [REPAIRED]
env: { DATABASE_FILE: "{dir}/jobs.db" }
clock: 10m
effects:
  record: { at: provider, same: ref, do: POST /records }
actions:
  upload: { call: POST /uploads, body: { id: "{order}" }, makes: record, pending: { status: 200 } }
