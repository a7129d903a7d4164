format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  mail: { at: api, same: message_id, do: POST /mail, optional: true }
given:
  - { call: POST /drafts, body: { id: "{order}", to: ann, text: hello } }
actions:
  send: { call: "POST /drafts/{order}/send", makes: mail, pending: { status: 200 } }
books:
  mail: { call: GET /records, each: /sent, where: { /id: "{order}" } }
always:
  in-one-folder:
    run: sqlite3 -json {dir}/app.db "select id from threads t where (select count(*) from (select id from drafts union all select id from outbox union all select id from sent) where id = t.id) <> 1"
limits: { settleMs: 1500, repairMs: 4000 } # the timer runs every second
