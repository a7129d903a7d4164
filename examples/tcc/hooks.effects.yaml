# The same service for `finality test sink hooks:`.
format: composite-finality/effects
version: 3
passEnv: [BUG]
# The service has one stock and no accounts, which a `ledger` could open.
acceptWarnings: [books-not-seen]
services:
  stock: { run: node stock.mjs, port: "env:PORT" }
  database: { kind: postgres, env: DATABASE_URL, setup: "psql -q -v ON_ERROR_STOP=1 -f schema.sql {database.url}" }
effects:
  stock:
    prepare: { call: POST /try, body: { xid: "{order}", amount: 60 } }
    commit: { call: POST /confirm, body: { xid: "{order}" } }
    abort: { call: POST /cancel, body: { xid: "{order}" } }
    list: { call: "GET /branches/{order}", state: /state, held: [tried], stands: [confirmed], gone: [cancelled] }
