format: composite-finality/effects
version: 2
clock: 2d
serve: { run: python3 app.py, port: "env:PORT" }
env: { DATA_DIR: "{dir}" }
passEnv: [TWIN]
answers: { failed: { status: 409 } }
services:
  psp: { env: PROVIDER_URL }
effects:
  payment: { at: psp, same: invoice, do: POST /payments }
actions:
  withdraw: { call: POST /withdraw, body: { id: "{order}", account: ann, amount: 800 }, makes: payment, atMost: 1 }
always:
  no-debts: { run: 'sqlite3 -json {dir}/app.db "select * from accounts where balance < 0"' }
