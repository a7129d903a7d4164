format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: python3 -B outbox-cron.py web, port: "env:PORT", ready: GET /health }
  worker:
    run: python3 -B outbox-cron.py worker
  database: { kind: postgres, env: DATABASE_URL }
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
passEnv: [REPAIRED]
clock: 30m
effects:
  mail: { at: provider, same: ref, do: POST /emails }
  copy: { at: provider, same: ref, do: POST /copies }
actions:
  send: { call: POST /outbox, body: { id: "{order}" }, makes: [mail, copy], pending: { status: 200 } }
