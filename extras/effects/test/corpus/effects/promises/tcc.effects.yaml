format: composite-finality/effects
version: 3
passEnv: [FIXED]
services:
  warehouse: { run: node tcc.mjs, port: "env:PORT", env: { DATA: "{dir}" } }
effects:
  stock:
    prepare: { call: POST /try, body: { xid: "{order}" } }
    commit: { call: POST /confirm, body: { xid: "{order}" } }
    abort: { call: POST /cancel, body: { xid: "{order}" } }
    list: { call: "GET /branches/{order}", state: /state, held: [tried], stands: [confirmed], gone: [canceled] }
