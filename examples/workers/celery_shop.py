"""A payment job on Celery. With STYLE=wrong it keeps Celery's default, and acknowledges a job before it runs."""
import os

from celery import Celery

import shop

app = Celery("shop", broker=os.environ["REDIS_URL"])
app.conf.task_acks_late = not shop.IS_WRONG
# A starting worker takes back the jobs that have not been acknowledged for so many seconds. The default is an hour.
# It looks only once when it reconnects, which may take a few milliseconds, and next looks up to 100 seconds later.
app.conf.broker_transport_options = {"visibility_timeout": 0.001}


@app.task(name="pay", autoretry_for=(Exception,), max_retries=4, default_retry_delay=0.3)
def pay(order):
    shop.charge(key=order)


if __name__ == "__main__":
    shop.serve(pay.delay)
