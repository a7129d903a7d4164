format: composite-finality/effects
version: 2
clock: 2d
passEnv: [FIXED]
run: python3 E10.py publish
env: { REPORT_URL: "{queue.url}" }
outcome: { ended: [0, 1] }
services:
  queue:
    env: QUEUE_URL
    run: python3 queue_server.py {port}
    routes: { "GET /results/messages": {}, "DELETE /results/messages/:m": {}, "POST /reports": {} }
effects:
  row: { list: { run: "curl -s {queue.url}/rows/{order}" } }
