"""Usage: sink.py NAME runs a program; sink.py --list prints programs.json."""
import json
import sys

sys.dont_write_bytecode = True
import designs
import faults
from support import Wire

PROGRAMS = {
    ''.join('-' + c.lower() if c.isupper() else c for c in name)[1:]: value
    for module in (designs, faults) for name, value in vars(module).items()
    if isinstance(value, type) and value.__module__ == module.__name__}


def entry(name, program):
    right = program.__module__ == 'designs'
    events, breaks, what = ('0', '', program.__doc__) if right else program.__doc__.split(' | ')
    return {'name': name, 'command': 'python3 sink.py ' + name, 'right': right,
            'events': int(events), 'breaks': breaks.split(), 'what': what}


if sys.argv[1] == '--list':
    print(json.dumps([entry(*program) for program in PROGRAMS.items()], indent=1))
else:
    wire = Wire()
    wire.serve(PROGRAMS[sys.argv[1]](wire))
