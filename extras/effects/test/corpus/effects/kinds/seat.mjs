// One seat, which is held and then paid for. A hold looks only at the other holds, so a sold seat is held and sold again. The twin looks at sales too.
// With RENTAL=1 it is a bike, which is paid for on its return and is then rightly free. "sweep" rightly ends the holds of all customers.
// At an auction, "buyouts" rightly ends them too, and takes the seat.
import { FIXED, env, serve, store } from "./lib.mjs";
const db = store("seats"), inTheWay = FIXED && !env.RENTAL ? ["held", "sold"] : ["held"];
serve(env.PORT, {
  "POST /holds/:id": ({ id, seat }) => {
    if (db.all[id]) return [db.all[id].state === "free" ? 400 : 200];
    if (Object.values(db.all).some((each) => each.seat === seat && inTheWay.includes(each.state))) return [400];
    db.set(id, { seat, state: "held" });
    return [200];
  },
  "POST /payments/:id": ({ id }) => (["held", "sold"].includes(db.all[id]?.state) ? (db.set(id, { ...db.all[id], state: "sold" }), [200]) : [400]),
  "POST /sweep": () => {
    for (const [id, each] of Object.entries(db.all)) if (each.state === "held") db.set(id, { ...each, state: "free" });
    return [200];
  },
  "POST /buyouts/:id": ({ id, seat }) => {
    if (Object.entries(db.all).some(([other, each]) => other !== id && each.seat === seat && each.state === "sold")) return [400];
    for (const [other, each] of Object.entries(db.all)) if (each.seat === seat) db.set(other, { ...each, state: "free" });
    db.set(id, { seat, state: "sold" });
    return [200];
  },
  "POST /login": () => [200, { token: "secret-token" }],
  "GET /seats/:id": ({ id }) => [200, [db.all[id] ?? []].flat()],
});
