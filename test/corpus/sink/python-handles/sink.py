"""Runs one sink of the family on stdin and stdout: python3 sink.py NAME."""
import sys

sys.dont_write_bytecode = True
sys.setrecursionlimit(6000)


def main() -> None:
    name = sys.argv[1] if len(sys.argv) == 2 else ""
    from designs import DESIGNS

    kind = DESIGNS.get(name)
    if kind is None:
        from faults import FAULTS

        kind = FAULTS.get(name)
    if kind is None:
        sys.exit("usage: python3 sink.py NAME (programs.json has the names)")
    wire = kind.wire_type()
    wire.serve(kind(name, wire))


if __name__ == "__main__":
    main()
