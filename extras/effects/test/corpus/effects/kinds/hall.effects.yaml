format: composite-finality/effects
version: 3
passEnv: [FIXED]
services:
  hall: { run: node hall.mjs, port: "env:PORT", env: { DATA: "{dir}" } }
actions:
  whole: { call: "POST /whole/{order}", body: { day: "{schedule}" }, makes: whole, atMost: 1 }
  table: { call: "POST /tables/{order}", body: { day: "{schedule}" }, makes: table }
books:
  whole: "GET /rentals/{order}?kind=whole"
  table: "GET /rentals/{order}?kind=table"
always:
  no-clash: { call: "GET /clashes?day={schedule}" }
