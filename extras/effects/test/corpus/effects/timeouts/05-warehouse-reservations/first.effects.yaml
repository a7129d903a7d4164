format: composite-finality/effects
version: 3
clock: 2d
oneHost: true
services:
  program: { run: python3 app.py, port: "env:PORT" }
env: { DATA_DIR: "{dir}" }
passEnv: [TWIN]
answers: { failed: { status: 409 } }
actions:
  reserve: { call: POST /reserve, body: { id: "{order}", sku: bolt, qty: 3 } }
always:
  # Two days pass before each verdict, so no reservation is in force.
  nothing-stays-reserved: { call: POST /level, body: { sku: bolt }, each: /reserved, eventually: true }
