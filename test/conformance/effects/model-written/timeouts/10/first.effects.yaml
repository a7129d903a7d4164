format: composite-finality/effects
version: 2
clock: 200d
serve: { run: python3 app.py, port: "env:PORT" }
env: { DATA_DIR: "{dir}" }
passEnv: [TWIN]
answers: { failed: { status: 409 } }
actions:
  earn: { call: POST /earn, body: { id: "e-{order}", customer: ann, points: 100 } }
  spend: { call: POST /spend, body: { id: "s-{order}", customer: ann, points: 60 }, after: earn }
always:
  # 200 days pass before each verdict, so all points have expired.
  no-points-are-left: { call: POST /balance, body: { customer: ann }, each: /points }
