format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
  api: { env: API_URL }
effects:
  mail-ann: { at: api, same: update_id, do: { call: POST /mail, when: { to: ann } } }
  mail-bob: { at: api, same: update_id, do: { call: POST /mail, when: { to: bob } } }
given:
  - { call: POST /subscribers, body: { id: ann, email: ann } }
  - { call: POST /subscribers, body: { id: bob, email: bob } }
actions:
  publish: { call: POST /updates, body: { id: "{order}", title: outage } }
limits: { settleMs: 5500, repairMs: 15000 } # the timer runs every five seconds, and backs off for six
