format: composite-finality/effects
version: 3
passEnv: [TWIN]
env: { DATA_DIR: "{dir}" }
setup: node app.js migrate
oneHost: true
services:
  program: { run: node app.js, port: "env:PORT", ready: GET /health }
  wallet: { env: WALLET_URL, key: "header:Idempotency-Key" }
effects:
  payment: { at: wallet, do: POST /payments, same: label, amount: outputs.0.sats }
actions:
  close:
    call: POST /weeks
    body: { id: "{order}", tips: [{ address: site1, sats: 500 }, { address: site2, sats: 300 }] }
    makes: week
  donate: { call: "POST /weeks/{order}/donate", after: close, makes: payment, done: { /status: paid } }
books:
  week: { call: "GET /weeks/{order}" }
  payment: { call: "GET /weeks/{order}", state: /status, stands: [paid], gone: [due], amount: /tips/0/sats }
