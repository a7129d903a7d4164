"""Four threads send statements through psycopg2, which is in C, or through PyMySQL."""
import os
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urlparse

url = urlparse(os.environ["DATABASE_URL"])


def connect():
    if url.scheme == "mysql":
        import pymysql

        return pymysql.connect(host=url.hostname, port=url.port, user=url.username, password=url.password or "", database=url.path[1:])
    import psycopg2.extras

    return psycopg2.connect(url.geturl(), cursor_factory=psycopg2.extras.RealDictCursor)


def task(_):
    connection = connect()
    cursor = connection.cursor()
    cursor.execute("SELECT %s", ["mark-first"])
    cursor.execute("SELECT %s AS a", ["mark-second"])
    assert isinstance(cursor.fetchone(), tuple if url.scheme == "mysql" else dict)
    connection.commit()


list(ThreadPoolExecutor(4).map(task, range(8)))
