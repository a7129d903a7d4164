format: composite-finality/effects
version: 2
serve: { run: python3 -B upload-runners.py web, port: "env:PORT", ready: GET /health }
passEnv: [REPAIRED]
env: { DATABASE_FILE: "{dir}/jobs.db" }
clock: 10m
services:
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
effects:
  record: { at: provider, same: ref, do: POST /records }
actions:
  upload: { call: POST /uploads, body: { id: "{order}" }, makes: record, pending: { status: 200 } }
