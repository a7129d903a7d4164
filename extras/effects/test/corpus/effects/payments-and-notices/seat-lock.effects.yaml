format: composite-finality/effects
version: 3
passEnv: [TWIN]
services:
  shop: { run: node seat-lock.mjs, port: "env:PORT" }
  db: { kind: postgres, env: DATABASE_URL }
  locks: { kind: redis, env: REDIS_URL }
  gateway: { env: GATEWAY_URL, key: "header:Idempotency-Key" }
effects:
  session: { at: gateway, do: POST /sessions }
actions:
  book: { call: POST /bookings, body: { booking: "{order}", seat: A1 }, makes: [booking, session], atMost: 1, failed: { status: 409 } }
books:
  booking: { sql: "select id from bookings where id = '{order}'" }
