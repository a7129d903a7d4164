"""A model-written twin of hooks.mjs, for a server of WSGI."""
import os, time
from pathlib import Path
from urllib.parse import parse_qsl

folder = Path(os.environ["FINALITY_DATA_DIR"])


def read(path):
    return path.read_text().split() if path.exists() else [None]


for each in folder.iterdir() if os.environ.get("EXPIRES") else []:
    if read(each)[0] == "held" and time.time() - float(read(each)[1]) > 1800:
        each.write_text("released")


def app(environ, respond):
    fields = dict(parse_qsl(environ["wsgi.input"].read().decode()))
    hook, path = environ["PATH_INFO"], folder / fields["key"]
    following = {("/reserve", None): "held", ("/post", "held"): "posted", ("/release", None): "released", ("/release", "held"): "released"}
    if (hook, read(path)[0]) in following:
        path.write_text(f"{following[hook, read(path)[0]]} {time.time()} {fields['act.account']} {fields['act.amount']}")
    state = read(path)[0]
    failures = {"/reserve": state == "released" and 402, "/post": state != "posted" and 402, "/lookup": state != "posted" and 410}
    respond(f"{failures.get(hook) or 200} status", [])
    return []
