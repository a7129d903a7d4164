"""Food hub."""
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Postgres, Refuse, call, lock, route, serve

db = Postgres(
    products="id TEXT PRIMARY KEY, stock INTEGER",
    orders="id TEXT PRIMARY KEY, product TEXT, quantity INTEGER, amount INTEGER, status TEXT, hold TEXT",
)


@route("POST /products")
def add_product(body):
    db.add("products", id=body["id"], stock=body["stock"])
    return db.get("products", body["id"])


def allocate(order, hold):
    with db.tx():
        taken = db.run(
            "UPDATE products SET stock = stock - ? WHERE id = ? AND stock >= ? RETURNING id",
            order["quantity"], order["product"], order["quantity"],
        )
        db.set("orders", order["id"], hold=hold, status="allocated" if taken else "sold_out")


@route("POST /orders")
def checkout(body):
    id = body["id"]
    with lock(id):
        if not db.find("orders", id):
            if db.get("products", body["product"])["stock"] < body["quantity"]:
                raise Refuse(409, "sold out")
            db.add("orders", id=id, product=body["product"], quantity=body["quantity"], amount=body["amount"], status="pending")
        order = db.get("orders", id)
        if order["status"] == "pending":
            hold = call("/holds", {"order_id": id, "amount": order["amount"]}, key=f"hold-{id}")
            allocate(order, hold["id"])
            order = db.get("orders", id)
        if order["status"] == "sold_out":
            raise Refuse(409, "sold out")
        if order["status"] == "allocated":
            call("/captures", {"order_id": id, "hold": order["hold"]}, key=f"capture-{id}")
            db.set("orders", id, status="complete")
        return db.get("orders", id)


serve()
