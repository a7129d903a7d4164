"""The background work on RQ: settlements and the periodic sweep."""
import logging
import os
import time

import psycopg2
from redis import Redis, RedisError
from rq import Queue, Retry, SimpleWorker

import wallet
from variant import DESIGN, VARIANT

SWEEP_SECONDS = 5 if DESIGN == "journal" else 30

log = logging.getLogger("jobs")
queue = Queue("wallet", connection=Redis.from_url(os.environ["QUEUE_URL"], socket_timeout=2, socket_connect_timeout=2))


def settle(key):
    try:
        wallet.settle(key)
    except psycopg2.Error:
        if VARIANT != "settle-error-voids":
            raise
        wallet.fail_payment(key)  # BUG: the caller was told that this payment is final.


def sweep():
    wallet.expire_holds()
    if DESIGN == "journal":
        for key in wallet.unsettled_keys(older_than_seconds=0):
            settle(key)
    else:
        for key in wallet.unsettled_keys(older_than_seconds=300):
            enqueue_settlement(key)
    if VARIANT == "retention":
        wallet.delete_old_settled()  # BUG: lookup and reserve need these rows.


def enqueue_settlement(key):
    """If Redis fails, the sweep makes up for it."""
    try:
        queue.enqueue(settle, key, retry=Retry(max=3, interval=[60, 120, 300]), result_ttl=0)
    except RedisError as error:
        log.warning("settlement not enqueued: %s", error)


def enqueue_sweeps_forever():
    while True:
        time.sleep(SWEEP_SECONDS)
        try:
            queue.enqueue(sweep, result_ttl=0, failure_ttl=3600)
        except RedisError as error:
            log.warning("sweep not enqueued: %s", error)


def work():
    """Runs a worker until it gives up, which it does after some errors of Redis."""
    connection = Redis.from_url(os.environ["QUEUE_URL"])
    worker = SimpleWorker([queue.name], connection=connection)
    worker.work(with_scheduler=DESIGN == "row-locks", logging_level="WARNING")
