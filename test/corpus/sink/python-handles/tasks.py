"""A small scheduler for coroutines on one thread. Code between two awaits is atomic."""
from collections import deque
from collections.abc import Coroutine, Generator

_ready: deque = deque()


class Future:
    def __init__(self) -> None:
        self.done = False
        self.value: object = None
        self.waiters: list = []

    def set(self, value: object = None) -> None:
        self.done, self.value = True, value
        _ready.extend(self.waiters)

    def __await__(self) -> Generator:
        if not self.done:
            yield self
        return self.value


def spawn(work: Coroutine) -> Future:
    end = Future()
    _ready.append((work, end))
    return end


def run_ready() -> None:
    while _ready:
        work, end = task = _ready.popleft()
        try:
            work.send(None).waiters.append(task)
        except StopIteration as stop:
            end.set(stop.value)


class Lock:
    """First come, first served."""

    def __init__(self) -> None:
        self.queue: deque[Future] = deque()

    async def __aenter__(self) -> None:
        turn = Future()
        self.queue.append(turn)
        if len(self.queue) > 1:
            await turn

    async def __aexit__(self, *_: object) -> None:
        self.queue.popleft()
        if self.queue:
            self.queue[0].set()
