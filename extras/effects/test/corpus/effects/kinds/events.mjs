// The server of events.openapi.yaml.
import { randomUUID } from "node:crypto";
import { env, serve } from "./lib.mjs";
const all = {}, put = (id, state) => [200, (all[id] = { id, state })];
serve(env.PORT, {
  "POST /bookings": () => put(randomUUID(), "PENDING"),
  "GET /bookings/:id": ({ id }) => (all[id] ? [200, all[id]] : [404]),
  "POST /bookings/:id/steps": ({ id, step }) => (all[id]?.state === "PENDING" ? put(id, step === "CONFIRM" ? "CONFIRMED" : "CANCELLED") : [400]),
});
