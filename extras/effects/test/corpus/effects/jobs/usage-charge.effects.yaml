format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: python3 -B usage-charge.py web, port: "env:PORT", ready: GET /health }
  worker:
    run: python3 -B usage-charge.py worker
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
passEnv: [REPAIRED]
env: { DATABASE_FILE: "{dir}/jobs.db" }
# Every quarter of an hour has a charge of its own, so the test ends before the first one.
clock: 10m
effects:
  charge: { at: provider, same: ref, do: POST /charges }
actions:
  rent: { call: POST /rentals, body: { id: "{order}" }, leaves: charge }
  cancel: { call: POST /cancellations, body: { id: "{order}" }, makes: charge, pending: { status: 200 }, after: rent }
