"""Packing desk."""
import os
import sys
import uuid

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit import Refuse, SQLite, call, route, serve

db = SQLite(
    orders="id TEXT PRIMARY KEY, email TEXT, amount INTEGER",
    items="id TEXT PRIMARY KEY, order_id TEXT, sku TEXT, quantity INTEGER",
)


@route("POST /webhook")
def webhook(body):
    if body["type"] != "payment.completed":
        return
    id = body["payment_id"]
    if call(f"/payments/{id}")["status"] != "completed":
        raise Refuse(409, "not paid")
    with db.tx():
        db.add("orders", id=id, email=body["email"], amount=body["amount"])
        for item in body["items"]:
            db.add("items", id=uuid.uuid4().hex, order_id=id, sku=item["sku"], quantity=item["quantity"])


@route("GET /orders/:id")
def packing_list(body, id):
    order = db.get("orders", id)
    return {**order, "items": db.run("SELECT sku, quantity FROM items WHERE order_id = ? ORDER BY sku", id)}


serve()
