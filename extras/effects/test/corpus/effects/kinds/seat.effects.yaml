format: composite-finality/effects
version: 3
passEnv: [FIXED]
services:
  shop: { run: node seat.mjs, port: "env:PORT", env: { DATA: "{dir}" } }
actions:
  hold: { call: "POST /holds/{order}", body: { seat: "{schedule}" }, holds: seat, atMost: 1 }
  pay: { call: "POST /payments/{order}", after: hold, makes: seat }
books:
  seat: { call: "GET /seats/{order}", state: /state, held: [held], stands: [sold], gone: [free] }
