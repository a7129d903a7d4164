format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: python3 -B reminder-restart.py web, port: "env:PORT", ready: GET /health }
  worker:
    run: python3 -B reminder-restart.py worker
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
passEnv: [REPAIRED]
env: { DATABASE_FILE: "{dir}/jobs.db" }
clock: 10m
effects:
  mail: { at: provider, same: ref, do: POST /emails }
actions:
  remind: { call: POST /reminders, body: { id: "{order}" }, makes: mail, pending: { status: 200 } }
