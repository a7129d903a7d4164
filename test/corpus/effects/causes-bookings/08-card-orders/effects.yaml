format: composite-finality/effects
version: 2
serve: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
given:
  - { call: POST /create, body: { id: "{order}", amount: 30 } }
actions:
  succeeded: { call: POST /succeeded, body: { id: "{order}" }, makes: payment }
  failed: { call: POST /failed, body: { id: "{order}" }, leaves: payment }
books:
  payment:
    run: sqlite3 -json {dir}/app.db "select id from orders where id = '{order}' and status = 'paid'"
