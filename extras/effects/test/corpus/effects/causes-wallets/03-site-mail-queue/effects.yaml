format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  message: { at: api, same: mail_id, do: POST /messages }
actions:
  enqueue:
    call: POST /mails
    body: { id: "{order}", to: ann, text: hello }
    done: { status: 200 } # an accepted mail must be delivered
books:
  message: { call: GET /records, each: /mails, where: { /id: "{order}" }, state: /status, stands: [sent] }
limits: { settleMs: 800, repairMs: 3000 } # the timer runs twice a second
