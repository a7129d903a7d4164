format: composite-finality/effects
version: 3
services:
  office: { run: "node agent.mjs {order}" }
  translator: { preset: a2a, env: AGENT_URL }
outcome: { done: [translated], escalated: [ask a person] }
effects:
  translation: { at: translator }
