format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: node app.js, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL, setup: node app.js setup }
  stripe:
    preset: stripe
    env: STRIPE_URL
    webhook:
      to: POST /webhook
      secret: "env:STRIPE_WEBHOOK_SECRET"
      events: [checkout.session.completed]
passEnv: [TWIN]
effects:
  pay: { at: stripe }
given:
  - { sql: "insert into accounts (id) values ('{order}')" }
actions:
  buy:
    call: POST /buy
    body: { accountId: "{order}", pack: small }
    keep: { session: /sessionId }
    makes: pay
    idempotent: false
    pending: { status: 200 }
  return: { call: "GET /return?session_id={session}", after: buy }
books:
  pay: { sql: "select id from ledger where account_id = '{order}'" }
always:
  credits-add-up:
    sql: select id from accounts a where credits <> (select coalesce(sum(credits), 0) from ledger where account_id = a.id)
