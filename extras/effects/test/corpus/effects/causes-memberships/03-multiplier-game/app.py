"""Multiplier game."""
import logging
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, ProviderError, call, lock, route, serve

db = Postgres(
    bets="id TEXT PRIMARY KEY, round TEXT, player TEXT, amount INTEGER, target INTEGER, status TEXT, payout INTEGER",
)


@route("POST /bets")
def place(body):
    id = body["id"]
    db.add("bets", id=id, round=body["round"], player=body["player"], amount=body["amount"], target=body["target"], status="new", payout=0)
    bet = db.get("bets", id)
    if bet["status"] == "new":
        call("/debits", {"bet_id": id, "player": bet["player"], "amount": bet["amount"]}, key=f"debit-{id}")
        db.run("UPDATE bets SET status = 'active' WHERE id = ? AND status = 'new'", id)
    return db.get("bets", id)


def cash_out(bet):
    id, payout = bet["id"], bet["amount"] * bet["target"] // 100
    db.set("bets", id, status="cashed_out", payout=payout)
    try:
        call("/credits", {"bet_id": id, "player": bet["player"], "amount": payout}, key=f"credit-{id}")
    except ProviderError as error:
        logging.warning("bet %s: %s", id, error)


@route("POST /rounds/:id/tick")
def tick(body, id):
    with lock(id):
        for bet in db.run("SELECT * FROM bets WHERE round = ? AND status = 'active'", id):
            if bet["target"] <= body["multiplier"]:
                cash_out(bet)
            elif body.get("final"):
                db.set("bets", bet["id"], status="lost")


serve()
