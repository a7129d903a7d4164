format: composite-finality/effects
version: 3
clock: 2d
oneHost: true
services:
  program: { run: python3 app.py, port: "env:PORT" }
  psp: { env: PROVIDER_URL }
env: { DATA_DIR: "{dir}" }
passEnv: [TWIN]
answers: { failed: { status: 409 } }
effects:
  payment: { at: psp, same: invoice, do: POST /payments }
actions:
  withdraw: { call: POST /withdraw, body: { id: "{order}", account: ann, amount: 800 }, makes: payment, atMost: 1 }
always:
  no-debts: { run: 'sqlite3 -json {dir}/app.db "select * from accounts where balance < 0"' }
