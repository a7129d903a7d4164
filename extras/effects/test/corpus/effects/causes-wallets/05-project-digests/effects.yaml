format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api: { env: API_URL }
effects:
  message: { at: api, same: digest_id, do: POST /messages }
actions:
  schedule:
    call: POST /schedules
    body: { id: "{order}", recipient: ann, text: hello }
    pending: { status: 200 }
books:
  message:
    run: sqlite3 -json {dir}/app.db "select id from digests where id = '{order}'"
limits: { settleMs: 800, repairMs: 3000 } # the timer runs twice a second
