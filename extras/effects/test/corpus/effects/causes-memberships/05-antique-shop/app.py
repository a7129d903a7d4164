"""Antique shop."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, Refuse, call, route, serve

db = Postgres(
    products="id TEXT PRIMARY KEY, stock INTEGER, price INTEGER",
    orders="id TEXT PRIMARY KEY, product TEXT, quantity INTEGER, amount INTEGER, status TEXT, payment TEXT",
)
OUTCOMES = {"payment.succeeded": "paid", "payment.failed": "unpaid"}


@route("POST /products")
def add_product(body):
    db.add("products", id=body["id"], stock=body["stock"], price=body["price"])
    return db.get("products", body["id"])


@route("POST /orders")
def checkout(body):
    id, quantity = body["id"], body["quantity"]
    product = db.get("products", body["product"])
    with db.tx():
        if db.add("orders", id=id, product=product["id"], quantity=quantity, amount=quantity * product["price"], status="paying"):
            if not db.run("UPDATE products SET stock = stock - ? WHERE id = ? AND stock >= ? RETURNING id", quantity, product["id"], quantity):
                raise Refuse(409, "sold out")
    order = db.get("orders", id)
    if not order["payment"]:
        payment = call("/payments", {"order_id": id, "amount": order["amount"]}, key=f"payment-{id}")
        db.set("orders", id, payment=payment["id"])
    return db.get("orders", id)


@route("POST /webhook")
def webhook(body):
    if body["type"] in OUTCOMES:
        order = db.get("orders", body["order_id"])
        db.run("UPDATE orders SET status = ? WHERE id = ? AND status = 'paying'", OUTCOMES[body["type"]], order["id"])


serve()
