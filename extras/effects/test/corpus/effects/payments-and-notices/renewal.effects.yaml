format: composite-finality/effects
version: 3
passEnv: [TWIN]
services:
  site: { run: python3 renewal.py, port: "env:PORT", env: { DATABASE_FILE: "{dir}/site.db" } }
  gateway: { env: GATEWAY_URL, key: "header:Idempotency-Key" }
effects:
  charge: { at: gateway, do: POST /charges }
actions:
  renew: { call: POST /renew, body: { member: "{order}" }, makes: charge }
books:
  charge: { run: "sqlite3 -json {dir}/site.db \"select id from renewals where member = '{order}'\"" }
