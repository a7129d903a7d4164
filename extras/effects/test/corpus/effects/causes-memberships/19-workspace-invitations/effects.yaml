format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  mail: { at: api, same: invitation_id, do: POST /mail }
actions:
  invite: { call: POST /invitations, body: { id: "{order}", email: ann, workspace: team }, done: { status: 200 } }
books:
  mail: { sql: "select status from invitations where id = '{order}'", state: /status, stands: [sent] }
limits: { settleMs: 800, repairMs: 3000 } # the timer runs twice a second
