"""python3 main.py NAME runs a program; --list prints programs.json."""
import json
import sys
from designs import RIGHT
from faults import FAULTY
from runtime import loop


def name(cls):
    return ''.join('-' + c.lower() if c.isupper() else c for c in cls.__name__)[1:]


programs = {name(cls): cls for cls in RIGHT + FAULTY}
if sys.argv[1] == '--list':
    print(json.dumps([{'name': n, 'command': 'python3 main.py ' + n, 'right': cls in RIGHT,
                       'events': getattr(cls, 'events', 0), 'breaks': getattr(cls, 'breaks', []),
                       'what': cls.__doc__} for n, cls in programs.items()], indent=1))
else:
    loop.serve(programs[sys.argv[1]].handle)
