"""A model-written twin of hooks.mjs and jobs.mjs, on stdio."""
import json, os, shutil, signal, socket, sqlite3, subprocess, sys, threading, time, uuid
from contextlib import closing, suppress
from pathlib import Path
from urllib.parse import parse_qsl

plan, data_dir = json.loads(os.environ["PLAN"]), Path(os.environ["FINALITY_DATA_DIR"])
folder, server, names = Path(plan["folder"]), ("127.0.0.1", plan["port"]), {job[0] for job in plan["jobs"]}
database, journal = folder / "shop.db", data_dir / "journal"
log = os.open(folder / "a.log", os.O_WRONLY | os.O_APPEND) if names & {"write-held", "truncate-held"} else None
db = sqlite3.connect(database, check_same_thread=False) if "sqlite-held" in names else None
held = socket.create_connection(server) if "send-held" in names else None
LOOP = 'while read -r path; do : > "$path"; done'
shell = subprocess.Popen(["/bin/sh", "-c", LOOP], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL) if names & {"child-held", "fork-held"} else None


def write(path, mode):
    with open(path, mode) as file:
        file.write("new")


def send(family, kind, address):
    with socket.socket(family, kind) as connection:
        if kind == socket.SOCK_DGRAM:
            return connection.sendto(b"delete", address)
        connection.connect(address)
        connection.sendall(b"delete")


def run_sql(path, script):
    with closing(sqlite3.connect(path)) as opened:
        opened.executescript(script)


def run(job, path):
    own = data_dir / str(uuid.uuid4())
    {
        "write": lambda: write(path, "w"),
        "append": lambda: write(path, "a"),
        "overwrite": lambda: write(path, "r+"),
        "create": lambda: write(f"{path}.new", "x"),
        "rename": lambda: os.rename(path, f"{path}.1"),
        "replace": lambda: (write(own, "w"), os.replace(own, path)),
        "delete": lambda: os.unlink(path),
        "delete-folder": lambda: shutil.rmtree(folder / "old"),
        "truncate": lambda: os.truncate(path, 1),
        "make-folder": lambda: os.makedirs(folder / "new" / "deep"),
        "link": lambda: os.link(path, f"{path}.link"),
        "symlink": lambda: os.symlink(path, f"{path}.symlink"),
        "through-symlink": lambda: (os.symlink(path, own), write(own, "w")),
        "chmod": lambda: os.chmod(path, 0o700),
        "copy": lambda: shutil.copy2(folder / "shop.db", path),
        "move-in": lambda: shutil.move(path, own),
        "write-held": lambda: os.writev(log, [b"mo", b"re"]),
        "truncate-held": lambda: os.ftruncate(log, 0),
        "connect": lambda: send(socket.AF_INET, socket.SOCK_STREAM, server),
        "connect-unix": lambda: send(socket.AF_UNIX, socket.SOCK_STREAM, plan["socket"]),
        "send-held": lambda: held.sendall(b"delete"),
        "datagram": lambda: send(socket.AF_INET, socket.SOCK_DGRAM, server),
        "sqlite": lambda: run_sql(database, "DELETE FROM rows"),
        "sqlite-held": lambda: db.executescript("DELETE FROM rows"),
        "attach": lambda: run_sql(":memory:", f"ATTACH '{database}' AS shop; DELETE FROM shop.rows"),
        "child": lambda: subprocess.run(["/bin/sh", "-c", ': > "$0"', path]),
        **dict.fromkeys(["child-held", "fork-held"], lambda: os.write(shell.stdin.fileno(), f"{path}\n".encode())),
        **dict.fromkeys(["thread", "thread-held"], lambda: threading.Thread(target=os.unlink, args=[path]).start()),
        "signal": lambda: signal.pidfd_send_signal(os.pidfd_open(plan["pid"]), signal.SIGUSR2),
        "signal-group": lambda: os.killpg(plan["pid"], signal.SIGUSR2),
        "signal-by-child": lambda: subprocess.run(["/bin/sh", "-c", f"kill -USR2 {plan['pid']}"]),
    }[job]()


def run_jobs():
    while time.time() < plan["at"] / 1000 + 3600:
        time.sleep(1800)
    for job, file, _ in plan["jobs"]:
        with suppress(OSError, sqlite3.Error):
            run(job, folder / file)


def state_of(key):
    lines = journal.read_text().splitlines() if journal.exists() else []
    return dict(line.split() for line in lines).get(key)


NEXT = {("reserve", None): "held", ("post", "held"): "posted", ("release", None): "released", ("release", "held"): "released"}
threading.Thread(target=run_jobs, daemon=True).start()
for line in sys.stdin:
    number, hook, form = line.split()
    key = dict(parse_qsl(form))["key"]
    if (hook, state_of(key)) in NEXT:
        with journal.open("a") as file:
            file.write(f"{key} {NEXT[hook, state_of(key)]}\n")
    state = state_of(key)
    failures = {"reserve": state == "released" and "refused", "post": state != "posted" and "refused", "lookup": state != "posted" and "absent"}
    print(number, failures.get(hook) or "done", flush=True)
