format: composite-finality/effects
version: 3
services:
  shop: { run: node kept.mjs, port: "env:PORT", env: { DATA: "{dir}" } }
  bank: { env: BANK_URL, key: "header:Idempotency-Key" }
effects:
  charge: { at: bank, do: POST /charges }
actions:
  pay: { call: "POST /pay/{order}", pending: { status: 202 } }
