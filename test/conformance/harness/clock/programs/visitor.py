"""A model-written twin of visitor.go, which the preloaded library reaches."""
import socket
import sys
from contextlib import suppress

MODES = {"read": "rb", "update": "r+b", "append": "ab"}

for kind, where in zip(sys.argv[1::2], sys.argv[2::2]):
    with suppress(OSError):
        if kind in MODES:
            open(where, MODES[kind]).close()
        elif kind == "unix":
            with socket.socket(socket.AF_UNIX) as connection:
                connection.connect(where)
        else:
            host, port = where.split(":")
            with socket.socket(type=socket.SOCK_DGRAM if kind == "udp" else socket.SOCK_STREAM) as connection:
                connection.connect((host, int(port)))
