"""Conference tickets."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, ProviderError, Refuse, call, every, lock, route, serve

db = Postgres(
    products="id TEXT PRIMARY KEY, stock INTEGER",
    orders="id TEXT PRIMARY KEY, product TEXT, amount INTEGER, status TEXT",
    tickets="id TEXT PRIMARY KEY, order_id TEXT, product TEXT",
)


@route("POST /products")
def add_product(body):
    db.add("products", id=body["id"], stock=body["stock"])
    return db.get("products", body["id"])


def reserve(id, product, quantity, amount):
    with lock("inventory"), db.tx():
        if db.get("products", product)["stock"] < quantity:
            raise Refuse(409, "sold out")
        db.add("orders", id=id, product=product, amount=amount, status="reserved")
        db.adjust("products", product, "stock", -quantity)
        for number in range(quantity):
            db.add("tickets", id=f"{id}:{number}", order_id=id, product=product)


@route("POST /orders")
def purchase(body):
    id = body["id"]
    with lock(f"order-{id}"):
        if not db.find("orders", id):
            reserve(id, body["product"], body["quantity"], body["amount"])
        order = db.get("orders", id)
        if order["status"] == "reserved":
            try:
                call("/charges", {"order_id": id, "amount": order["amount"]}, key=f"charge-{id}")
                db.set("orders", id, status="paid")
            except ProviderError as error:
                if error.status != 402:
                    raise
                db.set("orders", id, status="declined")
        return db.get("orders", id)


def sweep():
    for order in db.run("SELECT id FROM orders WHERE status = 'declined'"):
        with db.tx():
            tickets = db.run("DELETE FROM tickets WHERE order_id = ? RETURNING product", order["id"])
            for product in {ticket["product"] for ticket in tickets}:
                db.adjust("products", product, "stock", 1)
            db.set("orders", order["id"], status="closed")


every(0.5, sweep)


serve()
