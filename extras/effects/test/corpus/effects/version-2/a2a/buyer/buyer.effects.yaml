# `finality test effects buyer.effects.yaml` fails; with CLIENT=careful it holds.
format: composite-finality/effects
version: 2
run: node "${CLIENT:-trusting}.mjs" {dir}
passEnv: [CLIENT]
outcome: { done: [budget spent], failed: [budget freed], escalated: [budget kept] }
services:
  supplier: { preset: a2a, env: AGENT_URL }
effects:
  order: { at: supplier }
