format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api: { env: API_URL, routes: { "GET /payments/:id": { status: completed } } }
actions:
  paid:
    call: POST /webhook
    body: { type: payment.completed, payment_id: "{order}", email: ann, amount: 30, items: [{ sku: mug, quantity: 2 }] }
books:
  order: { call: GET /records, each: /orders, where: { /id: "{order}" } }
  item: { call: GET /records, each: /items, where: { /order_id: "{order}" } }
