"""Model-written hooks over stdio, with a thread for each call and one journal: `journal.py [synced] [FAULT]`.

`synced`: each write is durable at once.
`marks`: post appends a mark and then the booking, with nothing between the two writes, and a repeat trusts the mark.
`unlocked`: reserve takes no lock between its look at the key and its write.
`unsupervised`: they are right, but cannot start under the supervisor, like a program that needs setuid or io_uring.
"""
import contextlib
import os
import sys
import threading

FAULT = sys.argv[-1]

if FAULT == "unsupervised" and os.path.basename(os.readlink(f"/proc/{os.getppid()}/exe")) == "supervisor":
    sys.exit("this program does not work under the supervisor")

PATH = os.environ["FINALITY_DATA_DIR"] + "/journal"
journal = os.open(PATH, os.O_WRONLY | os.O_CREAT | os.O_APPEND | (os.O_DSYNC if "synced" in sys.argv else 0))
lock = threading.Lock()


def answer(hook, key):
    def append(word):
        os.write(journal, f"{key} {word}\n".encode())

    with open(PATH) as lines:
        words = [line.split()[1] for line in lines if line.startswith(key)]
    state = words[-1] if words else None
    if hook == "lookup":
        return "done" if state == "paid" else "absent"
    if hook == "release":
        append("void")
    elif hook == "reserve":
        if state is None:
            append("held")
    elif state == "held" or (state == "mark" and FAULT != "marks"):
        append("mark")
        append("paid")
    elif state not in ("mark", "paid"):
        return "refused"
    return "done"


def serve(number, hook, form):
    with contextlib.nullcontext() if (FAULT, hook) == ("unlocked", "reserve") else lock:
        word = answer(hook, form.removeprefix("key=").split("&")[0])
    os.write(1, f"{number} {word}\n".encode())


for call in sys.stdin:
    threading.Thread(target=serve, args=call.split()).start()
