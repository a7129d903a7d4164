"""python3 clients.py ROLE PORT: programs on Python's clients of RabbitMQ. A consumer prints each message."""
import os
import signal
import socket
import sys

role, port = sys.argv[1:]
URL = f'amqp://anyone:anything@127.0.0.1:{port}/some-vhost'


def pika_channel():
    import pika
    channel = pika.BlockingConnection(pika.URLParameters(f'{URL}?heartbeat=10')).channel()
    channel.queue_declare('orders', durable=True)
    return channel


def consume_with_pika():
    channel = pika_channel()
    channel.basic_consume('orders', lambda _channel, _method, _properties, body: print(body.decode(), flush=True), auto_ack=True)
    print('ready', flush=True)
    channel.start_consuming()


def consume_with_kombu():
    import kombu
    connection = kombu.Connection(URL, heartbeat=10)
    on_message = lambda message: print(message.body.decode(), flush=True)
    with connection.Consumer(kombu.Queue('orders'), on_message=on_message, no_ack=True):
        print('ready', flush=True)
        while True:
            try:
                connection.drain_events(timeout=1)
            except socket.timeout:
                connection.heartbeat_check()


def commit():
    channel = pika_channel()
    channel.tx_select()
    channel.basic_publish('', 'orders', b'paid')
    channel.tx_commit()


def publish_and_die():
    channel = pika_channel()
    for _ in range(200):
        channel.basic_publish('', 'orders', b'paid')
    os.kill(os.getpid(), signal.SIGKILL)


{'pika': consume_with_pika, 'kombu': consume_with_kombu, 'commit': commit, 'die': publish_and_die}[role]()
