format: composite-finality/effects
version: 3
clock: 100d
oneHost: true
services:
  program: { run: python3 app.py, port: "env:PORT" }
env: { DATA_DIR: "{dir}" }
passEnv: [TWIN]
answers: { failed: { status: 409 } }
actions:
  earn: { call: POST /earn, body: { id: "e-{order}", customer: ann, points: 100 } }
  spend: { call: POST /spend, body: { id: "s-{order}", customer: ann, points: 60 }, after: earn }
always:
  no-debts: { run: 'sqlite3 -json {dir}/app.db "select * from credits where remaining < 0"' }
