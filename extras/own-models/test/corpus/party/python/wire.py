"""Serves an object's methods as JSON-RPC on stdin and stdout."""
import json
import logging
import sys

logging.basicConfig(stream=sys.stderr, level=logging.INFO, format="%(asctime)s %(levelname)s %(message)s")


def serve(name, open_party):
    party = None
    for line in sys.stdin:
        request = json.loads(line)
        method, params = request["method"], request["params"]
        response = {"jsonrpc": "2.0", "id": request["id"]}
        try:
            if method == "initialize":
                party = open_party(params["dataDir"])
                response["result"] = {"protocolVersion": "0.1", "party": {"name": name, "version": "1.0"}}
            else:
                response["result"] = getattr(party, "on_" + method.split(".")[1])(params)
        except Exception as error:
            logging.exception("%s failed", method)
            response["error"] = {"code": -32603, "message": str(error)}
        print(json.dumps(response), flush=True)
