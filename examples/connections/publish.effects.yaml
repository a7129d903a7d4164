format: composite-finality/effects
version: 3
passEnv: [STYLE]
allow: [50051]
env: { BUS_ADDRESS: "127.0.0.1:50051" }
oneHost: true
services:
  program:
    run: node publish.mjs {order}
effects:
  message:
    list: { run: "node bus.mjs list {order}" }
