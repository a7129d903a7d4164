"""A payment job on RQ. With STYLE=wrong its idempotency key is new in every try."""
import os
import sys
import uuid

from redis import Redis
from rq import Queue, Retry, Worker

import shop

redis = Redis.from_url(os.environ["REDIS_URL"])
queue = Queue(connection=redis)


def pay(order):
    shop.charge(key=str(uuid.uuid4()) if shop.IS_WRONG else order)
    redis.srem("unpaid", order)


def enqueue(order):
    redis.sadd("unpaid", order)
    queue.enqueue("rq_shop.pay", order, retry=Retry(max=4))


def work():
    # RQ does not give the job of a killed worker to the next one, so the shop queues again what is not paid.
    for order in redis.smembers("unpaid"):
        enqueue(order.decode())
    Worker([queue], connection=redis).work()


if __name__ == "__main__":
    work() if "work" in sys.argv else shop.serve(enqueue)
