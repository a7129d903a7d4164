format: composite-finality/effects
version: 3
passEnv: [FIXED]
services:
  hotel: { run: node room.mjs, port: "env:PORT", env: { DATA: "{dir}" } }
  bank: { env: BANK_URL, key: "header:Idempotency-Key" }
effects:
  charge: { at: bank, do: POST /charges }
actions:
  stay: { call: "POST /stays/{order}", body: { room: "{schedule}" }, atMost: 1 }
