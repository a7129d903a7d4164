"""Python loads this script into each process of a program while a failure is repeated for its lines.

It logs the user's lines before each write to a socket, in the form of entries.ts. A driver in C writes past the module
`socket`, so its methods are wrapped when it is imported.
"""
import functools
import importlib.machinery
import importlib.util
import json
import os
import socket
import sys
import sysconfig

FOLDER = os.path.dirname(__file__)
MOST_FRAMES = 4
NOT_THE_USERS = (FOLDER + os.sep, sysconfig.get_path("stdlib") + os.sep, "<")
log = os.open(os.path.join(FOLDER, "log"), os.O_WRONLY | os.O_APPEND)


def add(entry):
    os.write(log, json.dumps(entry).encode() + b"\n")


def frames_of_user():
    """Returns the innermost frames in the user's files. Under SQLAlchemy's asyncio, those may be in another greenlet."""
    frames = []
    frame = sys._getframe()
    greenlet = sys.modules["greenlet"].getcurrent() if "greenlet" in sys.modules else None
    while frame is not None and len(frames) < MOST_FRAMES:
        file = frame.f_code.co_filename
        # The loop runs callbacks for all tasks, so the line that has started it has not sent anything.
        if frame.f_code.co_name == "_run_once":
            break
        if not file.startswith(NOT_THE_USERS) and "-packages" + os.sep not in file and frame.f_lineno:
            frames.append({"file": os.path.abspath(file), "line": frame.f_lineno})
        frame = frame.f_back
        if frame is None and greenlet is not None and greenlet.parent is not None:
            greenlet = greenlet.parent
            frame = greenlet.gr_frame
    return frames


def note(descriptor_of, sender):
    """No failure of this script may reach the program, as that of a closed connection would."""
    try:
        connection = socket.socket(fileno=descriptor_of(sender))
        try:
            port = connection.getsockname()[1]
        finally:
            connection.detach()
        add({"type": "send", "port": port, "frames": frames_of_user(), "lasts": True})
    except Exception:
        pass


def wrap(owner, names, descriptor_of):
    def noting(method):
        @functools.wraps(method)
        def wrapper(self, *given, **named):
            note(descriptor_of, self)
            return method(self, *given, **named)

        return wrapper

    for name in names:
        if hasattr(owner, name):
            setattr(owner, name, noting(getattr(owner, name)))


@functools.lru_cache(maxsize=None)
def traced_cursor(base):
    """The classes of psycopg2 are in C, and only a subclass can have other methods."""
    cursor = type(base.__name__, (base,), {})
    wrap(cursor, ["execute", "executemany", "callproc"], lambda self: self.connection.fileno())
    return cursor


@functools.lru_cache(maxsize=None)
def traced_connection(base):
    def cursor(self, name=None, cursor_factory=None, *given, **named):
        if cursor_factory is None:
            with base.cursor(self) as usual:
                cursor_factory = type(usual)
        return base.cursor(self, name, traced_cursor(cursor_factory), *given, **named)

    connection = type(base.__name__, (base,), {"cursor": cursor})
    wrap(connection, ["commit", "rollback"], lambda self: self.fileno())
    return connection


def trace_psycopg2(module):
    connect = module._connect

    def traced_connect(dsn, connection_factory=None, **named):
        base = connection_factory or module.extensions.connection
        return connect(dsn, connection_factory=traced_connection(base) if isinstance(base, type) else base, **named)

    module._connect = traced_connect


def trace_psycopg(module):
    for connection in (module.Connection, module.AsyncConnection):
        wrap(connection, ["wait"], lambda self: self.pgconn.socket)


def trace_asyncpg(module):
    """Under uvloop, asyncpg writes past `socket` too. Each of its operations first asks whether its connection is closed."""
    wrap(module.Connection, ["is_closed"], lambda self: self._transport.get_extra_info("socket").fileno())


def trace_mysqlclient(module):
    wrap(module.Connection, ["query", "commit", "rollback"], lambda self: self.fileno())


TRACERS = {
    "psycopg2": trace_psycopg2,
    "psycopg": trace_psycopg,
    "asyncpg": trace_asyncpg,
    "MySQLdb.connections": trace_mysqlclient,
}


class DriverFinder:
    def find_spec(self, name, path=None, target=None):
        spec = importlib.machinery.PathFinder.find_spec(name, path) if name in TRACERS else None
        if spec is None or spec.loader is None:
            return None
        execute = spec.loader.exec_module

        def execute_and_trace(module):
            execute(module)
            TRACERS[name](module)

        spec.loader.exec_module = execute_and_trace
        return spec


def run_hidden_script():
    """The installation may have a script of this name too."""
    sys.path[:] = [path for path in sys.path if path != FOLDER]
    spec = importlib.machinery.PathFinder.find_spec("sitecustomize")
    if spec is not None:
        spec.loader.exec_module(importlib.util.module_from_spec(spec))


add({"type": "start"})
wrap(socket.socket, ["send", "sendall", "sendmsg"], lambda self: self.fileno())
sys.meta_path.insert(0, DriverFinder())
run_hidden_script()
