format: composite-finality/effects
version: 2
serve: { run: python3 -B outbox-cron.py web, port: "env:PORT", ready: GET /health }
worker: python3 -B outbox-cron.py worker
passEnv: [REPAIRED]
database: { kind: postgres, env: DATABASE_URL }
clock: 30m
services:
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
effects:
  mail: { at: provider, same: ref, do: POST /emails }
  copy: { at: provider, same: ref, do: POST /copies }
actions:
  send: { call: POST /outbox, body: { id: "{order}" }, makes: [mail, copy], pending: { status: 200 } }
