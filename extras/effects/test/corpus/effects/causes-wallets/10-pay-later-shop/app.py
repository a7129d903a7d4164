"""Pay-later shop."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, Refuse, call, lock, route, serve

db = Postgres(
    products="id TEXT PRIMARY KEY, stock INTEGER",
    orders="id TEXT PRIMARY KEY, product TEXT, quantity INTEGER, amount INTEGER, status TEXT, payment TEXT",
)


PAYABLE = ("pending", "cancelled")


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


@route("POST /webhook")
def webhook(body):
    with lock(body["order_id"]), db.tx():
        order = db.get("orders", body["order_id"])
        if body["type"] == "payment.paid" and order["status"] in PAYABLE:
            db.set("orders", order["id"], status="processing")
            db.adjust("products", order["product"], "stock", -order["quantity"])


@route("POST /orders/:id/cancel")
def cancel(body, id):
    with lock(id):
        order = db.get("orders", id)
        if order["status"] == "pending":
            raise Refuse(409, "payment is still open")
        if order["status"] == "processing":
            call("/refunds", {"order_id": id, "amount": order["amount"]}, key=f"refund-{id}")
            with db.tx():
                db.set("orders", id, status="cancelled")
                db.adjust("products", order["product"], "stock", order["quantity"])
        return db.get("orders", id)


serve()
