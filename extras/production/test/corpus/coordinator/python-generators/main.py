"""Starts one program by its name: python3 main.py NAME."""
import sys

sys.dont_write_bytecode = True

from designs import DESIGNS
from runtime import Loop
from server import Server


def main(name: str) -> None:
    if name in DESIGNS:
        kind = DESIGNS[name]
    else:
        from faults import FAULTS
        kind = FAULTS[name]
    loop = Loop()
    loop.serve(Server(loop, kind))


main(sys.argv[1])
