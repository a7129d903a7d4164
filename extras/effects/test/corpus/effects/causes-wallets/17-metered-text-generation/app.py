"""Metered text generation."""
import os
import sys
import time
import psycopg2

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, Refuse, call, lock, route, serve

db = Postgres(
    accounts="id TEXT PRIMARY KEY, balance INTEGER",
    jobs="id TEXT PRIMARY KEY, account TEXT, budget INTEGER, cost INTEGER, status TEXT",
)


@route("POST /accounts")
def open_account(body):
    db.add("accounts", id=body["id"], balance=body["balance"])
    return db.get("accounts", body["id"])


def reserve(id, account, budget, cost):
    with lock(f"account-{account}"), db.tx():
        if cost > budget or db.get("accounts", account)["balance"] < budget:
            raise Refuse(409, "not enough credit")
        db.add("jobs", id=id, account=account, budget=budget, cost=cost, status="reserved")
        db.adjust("accounts", account, "balance", -budget)


def settle(job):
    for attempt in range(3):
        try:
            with db.tx():
                db.adjust("accounts", job["account"], "balance", job["budget"] - job["cost"])
                db.set("jobs", job["id"], status="settled")
            return
        except psycopg2.Error:
            time.sleep(0.1 * (attempt + 1))
    raise Refuse(503, "try again")


@route("POST /jobs")
def generate(body):
    id, prompt = body["id"], body["prompt"]
    with lock(f"job-{id}"):
        if not db.find("jobs", id):
            reserve(id, body["account"], body["budget"], len(prompt))
        job = db.get("jobs", id)
        if job["status"] == "reserved":
            call("/completions", {"job_id": id, "prompt": prompt}, key=f"job-{id}")
            settle(job)
        return db.get("jobs", id)


serve()
