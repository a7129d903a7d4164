format: composite-finality/effects
version: 3
passEnv: [TWIN]
services:
  office: { run: node payout-form.mjs, port: "env:PORT" }
  db: { kind: postgres, env: DATABASE_URL }
  bank: { env: BANK_URL, key: "header:Idempotency-Key" }
effects:
  clearing: { at: bank, do: POST /book-transfers }
given:
  - { sql: "insert into holdings values ('{order}', 4200, 'pending', null)" }
actions:
  pay: { call: POST /payouts, body: { holding: "{order}" }, makes: [clearing, transfer] }
  settled: { call: POST /bank/settled, body: { holding: "{order}" }, after: pay }
books:
  transfer: { sql: "select id from transfers where holding = '{order}'" }
