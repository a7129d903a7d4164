format: composite-finality/effects
version: 3
services:
  shop: { run: node two-harms.mjs shop, port: "env:PORT", env: { DATA: "{dir}", WALLET: "{wallet.url}" } }
  wallet: { run: node two-harms.mjs wallet, port: "env:PORT", env: { DATA: "{dir}" } }
actions:
  buy: { call: "POST /orders/{order}", idempotent: false }
always:
  points:
    sum:
      - { at: shop, call: "GET /points/{order}", value: /points }
      - { at: wallet, call: "GET /points/{order}", value: /points }
