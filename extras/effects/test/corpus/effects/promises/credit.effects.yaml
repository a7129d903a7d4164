format: composite-finality/effects
version: 3
passEnv: [FIXED]
services:
  wallet: { run: node credit.mjs, port: "env:PORT", env: { DATA: "{dir}" } }
  bank: { env: BANK_URL, key: "header:Idempotency-Key", webhook: { to: POST /events, secret: "env:SECRET", events: [charge.done] } }
effects:
  charge: { at: bank, do: POST /charges }
actions:
  top-up: { call: "POST /top-ups/{order}" }
books:
  charge: { call: "GET /credits/{order}" }
