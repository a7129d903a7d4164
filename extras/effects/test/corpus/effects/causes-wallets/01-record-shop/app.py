"""Record shop."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, Refuse, call, route, serve

db = Postgres(
    products="id TEXT PRIMARY KEY, stock INTEGER",
    orders="id TEXT PRIMARY KEY, product TEXT, quantity INTEGER, amount INTEGER, status TEXT, payment TEXT",
)


@route("POST /products")
def add_product(body):
    db.add("products", id=body["id"], stock=body["stock"])
    return db.get("products", body["id"])


@route("POST /orders")
def checkout(body):
    id = body["id"]
    db.get("products", body["product"])
    db.add("orders", id=id, product=body["product"], quantity=body["quantity"], amount=body["amount"], status="pending")
    order = db.get("orders", id)
    if not order["payment"]:
        payment = call("/payments", {"order_id": id, "amount": order["amount"]}, key=f"payment-{id}")
        db.set("orders", id, payment=payment["id"])
    return db.get("orders", id)


def complete(id):
    order = db.get("orders", id)
    if not order["payment"]:
        raise Refuse(503, "payment is not open yet")
    if order["status"] == "pending":
        if call(f"/payments/{order['payment']}")["status"] != "succeeded":
            raise Refuse(409, "not paid")
        with db.tx():
            db.set("orders", id, status="paid")
            db.adjust("products", order["product"], "stock", -order["quantity"])


@route("POST /orders/:id/return")
def buyer_return(body, id):
    complete(id)
    return db.get("orders", id)


@route("POST /webhook")
def webhook(body):
    if body["type"] == "payment.succeeded":
        complete(body["order_id"])


serve()
