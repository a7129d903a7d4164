format: composite-finality/effects
version: 2
serve: { run: python3 -B digest-overlap.py web, port: "env:PORT", ready: GET /health }
worker: "python3 -B digest-overlap.py job & python3 -B digest-overlap.py cron"
passEnv: [REPAIRED]
database: { kind: postgres, env: DATABASE_URL }
clock: 2h
services:
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
effects:
  mail: { at: provider, same: ref, do: POST /emails }
actions:
  act: { call: POST /activities, body: { id: "{order}" }, makes: mail, pending: { status: 200 } }
