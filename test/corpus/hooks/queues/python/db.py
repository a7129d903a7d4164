"""A small pool of connections to PostgreSQL, and transactions on it."""
import os
import queue
import threading
from contextlib import contextmanager

import psycopg2
from psycopg2.extras import NamedTupleCursor

_idle = queue.LifoQueue()
_slots = threading.BoundedSemaphore(15)


def _take():
    try:
        return _idle.get_nowait()
    except queue.Empty:
        return psycopg2.connect(
            os.environ["BOOKS_URL"], connect_timeout=5, options="-c idle_in_transaction_session_timeout=15000")


def _close_idle():
    try:
        while True:
            _idle.get_nowait().close()
    except queue.Empty:
        pass


@contextmanager
def transaction():
    """Yields a cursor, and commits. After an error the connection is closed, which rolls back."""
    with _slots:
        connection = _take()
        try:
            yield connection.cursor(cursor_factory=NamedTupleCursor)
            connection.commit()
        except BaseException:
            if connection.closed:  # The others have probably broken too.
                _close_idle()
            connection.close()
            raise
        _idle.put(connection)
