"""Phone shop."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, Refuse, call, route, serve

db = Postgres(
    products="id TEXT PRIMARY KEY, stock INTEGER, price INTEGER",
    orders="id TEXT PRIMARY KEY, product TEXT, quantity INTEGER, amount INTEGER, status TEXT, charge TEXT",
)


@route("POST /products")
def add_product(body):
    db.add("products", id=body["id"], stock=body["stock"], price=body["price"])
    return db.get("products", body["id"])


@route("POST /orders")
def checkout(body):
    id, quantity = body["id"], body["quantity"]
    with db.tx():
        product = db.get("products", body["product"])
        if db.add("orders", id=id, product=product["id"], quantity=quantity, amount=quantity * product["price"], status="pending"):
            if product["stock"] < quantity:
                raise Refuse(409, "sold out")
            product["stock"] -= quantity
            db.set("products", product["id"], stock=product["stock"])
    order = db.get("orders", id)
    if order["status"] == "pending":
        charge = call("/charges", {"order_id": id, "amount": order["amount"]}, key=f"charge-{id}")
        db.set("orders", id, status="paid", charge=charge["id"])
    return db.get("orders", id)


serve()
