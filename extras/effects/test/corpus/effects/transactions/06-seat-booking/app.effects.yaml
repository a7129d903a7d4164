format: composite-finality/effects
version: 3
passEnv: [TWIN]
oneHost: true
services:
  program: { run: node seats.mjs, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL, setup: "psql -q -v ON_ERROR_STOP=1 -f seats.sql {database.url}" }
effects:
  seats:
    prepare: { call: POST /try, body: { id: "{order}", flight: f1, seats: 2 }, failed: { status: 409 } }
    commit: { call: POST /confirm, body: { id: "{order}", flight: f1, seats: 2 }, failed: { status: 409 } }
    abort: { call: POST /cancel, body: { id: "{order}", flight: f1, seats: 2 }, failed: { status: 409 } }
    list: { sql: "select state from branches where id = '{order}'", state: /state, held: [tried], stands: [confirmed], gone: [cancelled] }
always:
  seats-add-up:
    sql: >-
      select * from flights where free + held + used <> 10
      or held <> 2 * (select count(*) from branches where state = 'tried')
      or used <> 2 * (select count(*) from branches where state = 'confirmed')
