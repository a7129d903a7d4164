format: composite-finality/effects
version: 3
passEnv: [FIXED]
services:
  checkout: { run: "node rest.mjs {order}" }
  paypal: { preset: paypal, env: PAYPAL_URL }
outcome: { done: [0], unknown: [75] }
effects:
  pay: { at: paypal }
