"""The half of the base sink that keeps promises: timers, the log, posts, releases and recovery.

Tables of the store:
  staged        child -> {act}
  handles       handleId -> a promise, or the mark of a handle that is used up
  reservations  reservationId -> handleId, from before it is asked for until it is known to have ended
  registers     composite -> the registerId that the log first gave
  revoked       handleId -> true
  meta          counters
"""
import json
from collections import defaultdict

from proofs import sha256
from stores import Journal, Store
from tasks import Future, Lock, spawn
from wire import NO_VALUE, RpcError, Wire

UNDECIDED = ("PREPARED", "HOLD")
OPEN = (*UNDECIDED, "POSTING")
DECISIONS = ("COMMIT", "ABORT")
Job = tuple[str, str]


def pick(source: dict, *names: str) -> dict:
    return {name: source[name] for name in names}


class Engine:
    wire_type: type[Wire] = Wire
    store_type: type[Store] = Journal
    store: Store
    retry_ms = 1000

    def __init__(self, name: str, wire: Wire) -> None:
        self.name, self.wire = name, wire
        self.sink_id = "sink-" + sha256(name)[:8]
        self.clock = 0
        self.locks: dict[str, Lock] = defaultdict(Lock)
        self.timers: dict[Job, float] = {}
        self.running: dict[Job, Future] = {}
        self.failures: dict[Job, int] = defaultdict(int)

    def child_key(self, names: dict) -> str:
        return json.dumps([names["compositeId"], names["childId"]])

    def lock(self, names: dict) -> Lock:
        return self.locks[self.child_key(names)]

    def save(self, record: dict, **changes: object) -> None:
        record.update(changes)
        self.store.put("handles", record["handleId"], record)

    async def call(self, method: str, params: dict) -> dict:
        return await self.wire.call(method, params)

    async def attempt(self, method: str, params: dict) -> dict:
        """A call whose failure is an answer without members."""
        try:
            return await self.call(method, params)
        except RpcError:
            return {}

    def alert(self, record: dict) -> None:
        code = "EF-048" if record["state"] == "HOLD" else record["state"]
        message = f"a child is in {record['state']}"
        self.wire.send(method="alert", params={**pick(record, "compositeId"), "reasonCode": code, "message": message})

    # Timers

    def now(self) -> float:
        return self.clock

    def idle_seconds(self) -> float | None:
        return None

    def tick(self) -> None:
        for job, due in sorted(self.timers.items(), key=lambda item: item[1]):
            if due <= self.now() and job not in self.running:
                del self.timers[job]
                self.running[job] = spawn(self.run(job))

    async def run(self, job: Job) -> None:
        kind, key = job
        await (self.release(key) if kind == "release" else self.on_timer(self.store["handles"][key]))
        del self.running[job]
        self.tick()

    async def drain(self) -> None:
        self.tick()
        while self.running:
            await next(iter(self.running.values()))

    def pause(self, failures: int) -> float:
        """How long a post or a release rests after so many failed attempts."""
        return self.retry_ms

    def try_later(self, job: Job, since: float) -> None:
        self.failures[job] += 1
        self.timers[job] = since + self.pause(self.failures[job])

    def plan(self, record: dict, since: float) -> None:
        """Sets the next timer of a promise that was last worked on at `since`."""
        job = ("promise", record["handleId"])
        if record["state"] == "PREPARED":
            self.timers[job] = record["deadline"]
        elif record["state"] == "HOLD":
            retry = since + self.retry_ms
            self.timers[job] = min(retry, record["deadline"]) if since < record["deadline"] else retry
        elif record["state"] == "POSTING":
            self.try_later(job, since)
        else:
            self.timers.pop(job, None)

    def recover(self) -> None:
        for record in self.store["handles"].values():
            self.resume(record)
        for reservation, handle_id in list(self.store["reservations"].items()):
            record = self.store["handles"].get(handle_id, {})
            if record.get("reservationId") != reservation or record["state"] == "RELEASED":
                self.timers["release", reservation] = self.now()

    def resume(self, record: dict) -> None:
        if record["state"] in ("HOLD", "CANNOT_POST"):
            self.alert(record)
        if record["state"] == "PREPARED":
            self.plan(record, self.now())
        elif record["state"] in OPEN:
            self.timers["promise", record["handleId"]] = self.now()

    # The log. Its answers become EMPTY, COMMIT, ABORT, or None if they say nothing usable.

    def pin(self, composite: str, register: object) -> None:
        self.store.put("registers", composite, register)

    def value_of(self, names: dict, answer: dict) -> str | None:
        value = answer.get("value")
        if value == "RETIRED" and answer.get("retiredValue") in DECISIONS:
            value = answer["retiredValue"]
        if value not in ("EMPTY", *DECISIONS):
            return None
        composite, register = json.dumps([names["compositeId"], names["compositeDigest"]]), answer.get("registerId")
        if register is not None and composite not in self.store["registers"]:
            self.pin(composite, register)
        return value if register in (None, self.store["registers"].get(composite)) else None

    async def read_log(self, names: dict) -> str | None:
        return self.value_of(names, await self.attempt("log.read", pick(names, "compositeId", "compositeDigest")))

    async def write_abort(self, record: dict) -> str | None:
        params = {**pick(record, "compositeId", "compositeDigest"), "value": "ABORT", "writer": self.sink_id}
        try:
            answer = await self.call("log.cas", params)
        except RpcError as error:
            return await self.refused_blindly(record) if error.code == NO_VALUE else None
        if answer.get("outcome") == "won":
            value = self.value_of(record, {**answer, "value": answer.get("value") or "ABORT"})
            return value if value == "ABORT" else None
        if answer.get("outcome") != "refused":
            return None
        if answer.get("value") in (None, "EMPTY"):
            return await self.refused_blindly(record)
        return self.refused_with(record, answer)

    def refused_with(self, record: dict, answer: dict) -> str | None:
        return self.value_of(record, answer)

    async def refused_blindly(self, record: dict) -> str | None:
        value = await self.read_log(record)
        return value if value in DECISIONS else None

    async def consult(self, record: dict, give_up: bool = False) -> None:
        value = await self.read_log(record)
        if value == "EMPTY" and (give_up or self.now() >= record["deadline"]):
            value = await self.write_abort(record)
        self.learn(record, value)

    def learn(self, record: dict, value: str | None) -> None:
        state = {"COMMIT": "POSTING", "ABORT": "RELEASED", "EMPTY": "PREPARED", None: "HOLD"}[value]
        if state != record["state"]:
            self.save(record, state=state)
            if state == "HOLD":
                self.alert(record)

    # Work on a promise

    async def on_timer(self, record: dict) -> None:
        async with self.lock(record):
            await self.pursue(record)

    async def pursue(self, record: dict, give_up: bool = False) -> None:
        since = self.now()
        if record["state"] in UNDECIDED:
            await self.consult(record, give_up)
        await self.carry_out(record)
        self.plan(record, since)

    async def carry_out(self, record: dict) -> None:
        if record["state"] == "POSTING":
            await self.post(record)
        elif record["state"] == "RELEASED":
            await self.release(record["reservationId"])

    # The provider

    def post_key(self, record: dict) -> str:
        return "post-" + sha256(f"{self.sink_id} {record['handleId']}")

    def act_of(self, record: dict) -> object:
        return record["act"]

    async def look_up(self, record: dict) -> dict:
        return await self.attempt("world.lookup", {"idempotencyKey": self.post_key(record)})

    async def post(self, record: dict) -> None:
        if record.get("sent"):
            seen = await self.look_up(record)
            if seen.get("found") is True:
                self.confirm(record, seen)
            if seen.get("found") is not False:
                return
        self.save(record, sent=True)
        params = pick(record, "compositeId", "childId", "handleId")
        params.update(act=self.act_of(record), idempotencyKey=self.post_key(record))
        answer = await self.attempt("world.post", params)
        if answer.get("accepted") is True:
            self.confirm(record, answer)
        elif answer.get("accepted") is False and answer.get("final") is True:
            self.cannot_post(record)

    def confirm(self, record: dict, answer: dict) -> None:
        reference = answer.get("providerReference")
        usable = isinstance(reference, str) and 0 < len(reference) <= 512
        self.save(record, state="EFFECTUATED", effectId=reference if usable else self.post_key(record))
        if "reservationId" in record:
            self.store.put("reservations", record["reservationId"], None)

    def cannot_post(self, record: dict) -> None:
        self.save(record, state="CANNOT_POST")
        self.alert(record)

    async def ask_release(self, reservation: str, handle_id: str) -> bool:
        params = {"reservationId": reservation, "handleId": handle_id, "idempotencyKey": "release-" + reservation}
        return (await self.attempt("world.release", params)).get("accepted") is True

    async def release(self, reservation: str) -> None:
        handle_id, since = self.store["reservations"].get(reservation), self.now()
        if handle_id is None:
            return
        if await self.ask_release(reservation, handle_id):
            self.store.put("reservations", reservation, None)
        else:
            self.try_later(("release", reservation), since)
