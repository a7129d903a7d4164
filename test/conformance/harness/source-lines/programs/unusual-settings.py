"""A program with its own sitecustomize.py, a default timeout for sockets, and a class of connections from psycopg2.extras."""
import os
import socket

import psycopg2.extras
import sitecustomize

assert sitecustomize.OWNER == "the user"

socket.setdefaulttimeout(60)
blocking, _ = socket.socketpair()
blocking.settimeout(None)
blocking.sendall(b"a")
assert os.get_blocking(blocking.fileno())

connection = psycopg2.connect(os.environ["DATABASE_URL"], connection_factory=psycopg2.extras.RealDictConnection)
cursor = connection.cursor()
cursor.execute("SELECT %s AS a", ["mark-of-class"])
assert isinstance(cursor.fetchone(), dict)
