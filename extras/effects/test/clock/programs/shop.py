"""examples/expiry/shop.mjs on asyncio."""
import asyncio, json, os, re, urllib.request as web

orders = {}

def stripe(path, key, form=""):
    url = f"{os.environ['STRIPE_URL']}/v1/payment_intents{path}"
    return json.load(web.urlopen(web.Request(url, form.encode(), {"Idempotency-Key": key})))

async def expire(name, intent):
    await asyncio.sleep(15 * 60)
    if orders[name] != "reserved": return
    if os.environ["FIXED"] == "1": await asyncio.to_thread(stripe, f"/{intent}/cancel", f"cancel-{name}")
    orders[name] = "expired"

async def answer(reader, writer):
    try: head = (await reader.readuntil(b"\r\n\r\n")).decode()
    except asyncio.IncompleteReadError: return
    route, _, name = head.split()[1][1:].partition("/")
    if route == "checkout":
        intent = await asyncio.to_thread(stripe, "", name, f"amount=900&currency=usd&metadata[order]={name}")
        orders.setdefault(name, "reserved")
        asyncio.create_task(expire(name, intent["id"]))
    if route == "webhook":
        body = await reader.readexactly(int(re.search(r"content-length: (\d+)", head, re.I)[1]))
        name = json.loads(body)["data"]["object"]["metadata"]["order"]
        if orders.get(name) == "reserved": orders[name] = "paid"
    writer.write(b"HTTP/1.0 200 OK\r\n\r\n" + json.dumps({"state": orders.get(name)}).encode())
    writer.close()

async def main():
    await (await asyncio.start_server(answer, "127.0.0.1", os.environ["PORT"])).serve_forever()

asyncio.run(main())
