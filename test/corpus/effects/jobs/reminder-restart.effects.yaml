format: composite-finality/effects
version: 2
serve: { run: python3 -B reminder-restart.py web, port: "env:PORT", ready: GET /health }
worker: python3 -B reminder-restart.py worker
passEnv: [REPAIRED]
env: { DATABASE_FILE: "{dir}/jobs.db" }
clock: 10m
services:
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
effects:
  mail: { at: provider, same: ref, do: POST /emails }
actions:
  remind: { call: POST /reminders, body: { id: "{order}" }, makes: mail, pending: { status: 200 } }
