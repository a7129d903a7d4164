format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api:
    env: API_URL
    key: "header:Idempotency-Key"
effects:
  session: { at: api, same: member_id, do: POST /sessions }
actions:
  sign-up: { call: POST /members, body: { id: "{order}", price: 30 }, makes: session }
  activate:
    call: POST /webhook
    body: { id: "paid-{order}", type: subscription.updated, created: 101, member_id: "{order}", subscription_id: "sub-{order}", status: active }
    makes: tier
    after: sign-up
  created: # the older event arrives last
    call: POST /webhook
    body: { id: "new-{order}", type: subscription.created, created: 100, member_id: "{order}", subscription_id: "sub-{order}", status: incomplete }
    leaves: tier
    after: activate
books:
  tier: { call: GET /records, each: /members, where: { /id: "{order}" }, state: /tier, stands: [paid] }
