"""A decision log in one file, which it replaces through a numbered temporary file. Its arguments name its habits."""
import json, os, sys

FOLDER = os.environ["FINALITY_DATA_DIR"]
FILE = os.path.join(FOLDER, "log.json")
decisions = json.load(open(FILE)) if os.path.exists(FILE) else {}
has_lost_its_file = os.path.exists(os.path.join(FOLDER, "was-used")) and not decisions


def save():
    temporary = f"{FILE}.{1_000_000 + len(decisions)}"
    with open(temporary, "w") as file:
        json.dump(decisions, file)
        file.flush()
        os.fsync(file.fileno())
    os.replace(temporary, FILE)
    if "syncs-no-folder" not in sys.argv:
        os.fsync(os.open(FOLDER, os.O_RDONLY))


def respond(method, params):
    if method == "initialize":
        about = {"log": {"name": "decisions", "version": "1"}, "logId": "one"}
        return {"protocolVersion": "0.1", "capabilities": {"keepsInFolder": True}, **about}
    if has_lost_its_file and "exits-without-its-file" in sys.argv:
        sys.exit("log.json is gone")
    key = json.dumps([params.get("compositeId"), params.get("compositeDigest")])
    if method == "log.read":
        return decisions.get(key, {"value": "EMPTY"})
    if method != "log.cas":
        return {}
    if key in decisions:
        return {"outcome": "refused", "value": decisions[key]["value"]}
    os.fsync(os.open(os.path.join(FOLDER, "was-used"), os.O_CREAT | os.O_WRONLY))
    decisions[key] = {"value": params["value"], "writer": params["writer"]}
    save()
    return {"outcome": "won"}


for line in sys.stdin:
    request = json.loads(line)
    result = respond(request["method"], request.get("params", {}))
    print(json.dumps({"jsonrpc": "2.0", "id": request["id"], "result": result}), flush=True)
