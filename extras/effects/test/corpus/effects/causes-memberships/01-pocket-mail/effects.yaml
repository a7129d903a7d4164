format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  mail: { at: api, same: message_id, do: POST /mail }
actions:
  compose:
    run: | # the user sends, and syncs five times
      curl -sf http://127.0.0.1:{port}/messages -d '{ "id": "{order}", "to": "ann", "subject": "hello" }' &&
      for n in 1 2 3 4 5; do curl -sf -X POST http://127.0.0.1:{port}/sync; done
    done: { status: 200 }
recover: curl -sf -X POST http://127.0.0.1:{port}/sync
books:
  mail: { call: GET /records, each: /messages, where: { /id: "{order}" }, state: /folder, stands: [sent] }
always:
  all-sent:
    run: sqlite3 -json {dir}/app.db "select id, folder, state from messages where folder <> 'sent'"
