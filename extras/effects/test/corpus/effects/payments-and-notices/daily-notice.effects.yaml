format: composite-finality/effects
version: 3
passEnv: [TWIN]
services:
  job: { run: "python3 daily-notice.py {order}", env: { DATABASE_FILE: "{dir}/job.db" } }
  mail: { env: NOTIFY_URL, key: "header:Idempotency-Key" }
outcome: { done: [0], unknown: [1] }
effects:
  notice: { at: mail, do: POST /notify }
