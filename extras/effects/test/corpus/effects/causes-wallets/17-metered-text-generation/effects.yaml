format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  completion: { at: api, same: job_id, do: POST /completions }
given:
  - { call: POST /accounts, body: { id: "{order}", balance: 100 } }
actions:
  generate:
    call: POST /jobs
    body: { id: "{order}", account: "{order}", budget: 100, prompt: hello }
    failed: { status: 409 }
books:
  completion:
    sql: select status from jobs where id = '{order}'
    state: /status
    stands: [settled]
always:
  balance-adds-up:
    sql: select * from accounts a where balance <> 100 - (select coalesce(sum(cost), 0) from jobs where account = a.id)
