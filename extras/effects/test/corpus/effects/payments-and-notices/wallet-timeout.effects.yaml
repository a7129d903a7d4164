format: composite-finality/effects
version: 3
passEnv: [TWIN]
services:
  wallet: { run: python3 wallet-timeout.py, port: "env:PORT", env: { DATABASE_FILE: "{dir}/wallet.db" } }
  node: { env: NODE_URL, key: "header:Idempotency-Key" }
effects:
  payment: { at: node, do: POST /payments }
actions:
  pay: { call: POST /subscription/pay, body: { period: "{order}" }, makes: payment }
