format: composite-finality/effects
version: 3
passEnv: [TWIN]
oneHost: true
services:
  # The stock is seeded when the service starts, so each schedule needs a start.
  program: { run: node stock.mjs, port: "env:PORT", ready: GET /health, fresh: true }
  redis: { kind: redis, env: REDIS_URL }
  database: { kind: postgres, env: DATABASE_URL, setup: "psql -q -v ON_ERROR_STOP=1 -f stock.sql {database.url}" }
effects:
  stock:
    prepare: { call: POST /try, body: { id: "{order}", sku: lamp, quantity: 2 }, failed: { status: 409 } }
    commit: { call: POST /confirm, body: { id: "{order}", sku: lamp, quantity: 2 }, failed: { status: 409 } }
    abort: { call: POST /cancel, body: { id: "{order}", sku: lamp, quantity: 2 }, failed: { status: 409 } }
    list:
      run: redis-cli -h {redis.host} -p {redis.port} get hold:{order} | sed -n 's/..*/[{"state":"&"}]/p'
      state: /state
      held: [held]
      stands: [used]
      gone: [released]
