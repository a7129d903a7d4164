# The same service for `finality test sink hooks:`, which takes only files of version 1 or 2.
format: composite-finality/effects
version: 2
serve: { run: node stock.mjs, port: "env:PORT" }
passEnv: [BUG]
database: { kind: postgres, env: DATABASE_URL, setup: "psql -q -v ON_ERROR_STOP=1 -f schema.sql {database.url}" }
effects:
  stock:
    prepare: { call: POST /try, body: { xid: "{order}", amount: 60 } }
    commit: { call: POST /confirm, body: { xid: "{order}" } }
    abort: { call: POST /cancel, body: { xid: "{order}" } }
    list: { call: "GET /branches/{order}", state: /state, held: [tried], stands: [confirmed], gone: [cancelled] }
