format: composite-finality/effects
version: 3
passEnv: [STYLE]
allow: [27017]
oneHost: true
services:
  program:
    {
      run: node seats.mjs,
      port: "env:PORT",
      env: { MONGO_URL: "mongodb://127.0.0.1:27017/seats?directConnection=true" },
    }
actions:
  book: { call: "POST /tickets/{schedule}/{order}", atMost: 1 }
books:
  ticket: "GET /tickets/{schedule}/{order}"
