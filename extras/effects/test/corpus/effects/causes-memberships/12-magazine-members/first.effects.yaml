format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api:
    env: API_URL
    key: "header:Idempotency-Key"
    webhook:
      to: POST /webhook
      secret: "env:WEBHOOK_SECRET"
      events: [session.done]
      body: { id: "{event}", type: subscription.created, created: 100, member_id: "{request.member_id}", subscription_id: "sub-{request.member_id}", status: incomplete }
effects:
  session: { at: api, same: member_id, do: POST /sessions }
actions:
  sign-up: { call: POST /members, body: { id: "{order}", price: 30 }, makes: session }
  activate:
    call: POST /webhook
    body: { id: "paid-{order}", type: subscription.updated, created: 101, member_id: "{order}", subscription_id: "sub-{order}", status: active }
    makes: tier
    after: sign-up
books:
  tier: { call: GET /records, each: /members, where: { /id: "{order}" }, state: /tier, stands: [paid] }
