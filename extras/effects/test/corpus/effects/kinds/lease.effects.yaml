format: composite-finality/effects
version: 3
passEnv: [FIXED]
services:
  shop: { run: node lease.mjs, port: "env:PORT", replicas: 2 }
  cache: { kind: redis, env: REDIS_URL }
actions:
  buy: { call: "POST /tickets/{order}", body: { seat: A1 }, makes: ticket, atMost: 1 }
books:
  ticket: "GET /tickets/{order}?seat=A1"
