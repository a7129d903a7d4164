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
# These functions serve all callers, so the line that has started one of them has not sent anything.
LOOPS = ("_run_once", "serve_forever")


def add(entry):
    """A daemon closes the descriptors that it has at its start, and reuses their numbers. So the log is not kept open."""
    log = os.open(os.path.join(FOLDER, "log"), os.O_WRONLY | os.O_APPEND)
    try:
        os.write(log, json.dumps(entry).encode() + b"\n")
    finally:
        os.close(log)


def is_of_user(file):
    """A script without the extension, such as that of gunicorn, only starts a library."""
    return file.endswith(".py") and not file.startswith(NOT_THE_USERS) and "-packages" + os.sep not in file


def frames_of_user():
    """Returns the innermost frames in the user's files. Under SQLAlchemy's asyncio, those may be in another greenlet."""
    frames = []
    frame = sys._getframe()
    greenlet = sys.modules["greenlet"].getcurrent() if "greenlet" in sys.modules else None
    while frame is not None and len(frames) < MOST_FRAMES:
        file = frame.f_code.co_filename
        if frame.f_code.co_name in LOOPS:
            break
        if is_of_user(file) and frame.f_lineno:
            frames.append({"file": os.path.abspath(file), "line": frame.f_lineno})
        frame = frame.f_back
        if frame is None and greenlet is not None and greenlet.parent is not None:
            greenlet = greenlet.parent
            frame = greenlet.gr_frame
    return frames


def port_of(descriptor):
    """Under `socket.setdefaulttimeout`, a new socket object makes its descriptor non-blocking, which this undoes."""
    was_blocking = os.get_blocking(descriptor)
    connection = socket.socket(fileno=descriptor)
    try:
        return connection.getsockname()[1]
    finally:
        connection.detach()
        os.set_blocking(descriptor, was_blocking)


def note(descriptor_of, sender):
    """No failure of this script may reach the program, as that of a closed connection would."""
    try:
        add({"type": "send", "port": port_of(descriptor_of(sender)), "frames": frames_of_user(), "lasts": True})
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
    def cursor(self, *given, **named):
        """The connections of psycopg2.extras take the class of a cursor only by its name."""
        named.update(zip(("name", "cursor_factory", "withhold", "scrollable"), given))
        factory = named.get("cursor_factory")
        if factory is None:
            with base.cursor(self) as usual:
                factory = type(usual)
        named["cursor_factory"] = traced_cursor(factory) if isinstance(factory, type) else factory
        return base.cursor(self, **named)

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
    """The user or the installation may have a script of this name too, which takes the place of this one."""
    sys.path[:] = [path for path in sys.path if path != FOLDER]
    spec = importlib.machinery.PathFinder.find_spec("sitecustomize")
    if spec is not None:
        sys.modules["sitecustomize"] = importlib.util.module_from_spec(spec)
        spec.loader.exec_module(sys.modules["sitecustomize"])


try:
    add({"type": "start"})
    wrap(socket.socket, ["send", "sendall", "sendmsg"], lambda self: self.fileno())
    sys.meta_path.insert(0, DriverFinder())
finally:
    run_hidden_script()
