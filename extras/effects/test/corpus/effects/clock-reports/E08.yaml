format: composite-finality/effects
version: 3
clock: 2d
passEnv: [FIXED]
oneHost: true
services:
  program: { run: python3 E08.py server, port: "env:PORT" }
  database: { kind: postgres, env: DATABASE_URL, setup: python3 E08.py init }
  psp: { env: PAY_URL, expires: { page: 15m }, webhook: { to: POST /webhook, secret: unused, body: { id: "{id}" } } }
effects:
  payment:
    {
      at: psp,
      same: cart,
      customer: true,
      do: POST /v2/payments,
      read: "GET /v2/payments/:id",
      states: { stands: paid, action: open, failed: expired },
    }
actions:
  pay: { call: POST /pay, body: { cart: "{order}" }, makes: payment, pending: { status: 200 } }
  pay-again:
    { call: POST /pay, body: { cart: "{order}" }, makes: payment, pending: { status: 200 }, after: pay, unpaid: true }
books:
  payment: { sql: "select state from orders where cart = '{order}'", state: /state, stands: [paid] }
