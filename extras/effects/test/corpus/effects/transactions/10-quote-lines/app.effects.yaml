format: composite-finality/effects
version: 3
passEnv: [TWIN]
oneHost: true
services:
  program: { run: node app.mjs, port: "env:PORT", ready: GET /health }
setup: node inspect.mjs clear
allow: [27017]
env: { MONGO_URL: "mongodb://127.0.0.1:27017/quote-lines?directConnection=true" }
actions:
  add: { call: POST /lines, body: { id: "{order}", quote: "{schedule}", amount: 40 } }
books:
  line: { run: "node inspect.mjs lines {schedule} {order}" }
always:
  total-is-sum: { run: "node inspect.mjs wrong {schedule}" }
