format: composite-finality/effects
version: 3
passEnv: [TWIN]
services:
  panel: { run: node task-alert.mjs, port: "env:PORT" }
  db: { kind: postgres, env: DATABASE_URL }
  server: { env: SERVER_URL, key: "header:Idempotency-Key" }
  chat: { env: CHAT_URL, key: "header:Idempotency-Key" }
effects:
  task: { at: server, do: POST /exec }
  alert: { at: chat, do: POST /messages, optional: true }
actions:
  start: { call: POST /runs, body: { run: "{order}" }, pending: { status: 202 }, makes: task }
books:
  task: { sql: "select status from runs where id = '{order}'", state: /status, stands: [done], gone: [failed] }
