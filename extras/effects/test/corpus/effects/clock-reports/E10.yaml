format: composite-finality/effects
version: 3
clock: 2d
passEnv: [FIXED]
oneHost: true
services:
  program:
    run: python3 E10.py publish
  queue:
    env: QUEUE_URL
    sandbox: python3 queue_server.py {port}
    routes: { "GET /results/messages": {}, "DELETE /results/messages/:m": {}, "POST /reports": {} }
env: { REPORT_URL: "{queue.url}" }
outcome: { ended: [0, 1] }
effects:
  row: { list: { run: "curl -s {queue.url}/rows/{order}" } }
