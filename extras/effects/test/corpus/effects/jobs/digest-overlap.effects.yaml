format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: python3 -B digest-overlap.py web, port: "env:PORT", ready: GET /health }
  worker:
    run: "python3 -B digest-overlap.py job & python3 -B digest-overlap.py cron"
  database: { kind: postgres, env: DATABASE_URL }
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
passEnv: [REPAIRED]
clock: 2h
effects:
  mail: { at: provider, same: ref, do: POST /emails }
actions:
  act: { call: POST /activities, body: { id: "{order}" }, makes: mail, pending: { status: 200 } }
