"""Starts one program by its name: python3 main.py NAME."""
import sys

sys.dont_write_bytecode = True

from designs import DESIGNS
from engine import Engine


def main(name: str) -> None:
    if name in DESIGNS:
        kind = DESIGNS[name]
    else:
        from faults import FAULTS
        kind = FAULTS[name]
    engine = Engine(kind)
    engine.loop.serve(engine)


main(sys.argv[1])
