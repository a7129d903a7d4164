format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  debit: { at: api, same: bet_id, do: POST /debits }
  credit: { at: api, same: bet_id, do: POST /credits }
actions:
  bet: { call: POST /bets, body: { id: "{order}", round: "{order}", player: ann, amount: 30, target: 200 }, makes: debit }
  tick: { call: "POST /rounds/{order}/tick", body: { multiplier: 250 }, makes: credit, after: bet }
books:
  credit: { sql: "select status from bets where id = '{order}'", state: /status, stands: [cashed_out] }
