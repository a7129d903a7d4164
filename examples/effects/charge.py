"""Charges an order with requests. Without KEYED=1 a retry has no idempotency key."""
import os
import sys

import requests

order = sys.argv[1]
headers = {"Idempotency-Key": order} if os.environ.get("KEYED") else {}

for attempt in range(3):
    try:
        response = requests.post("https://bank.test/charges", json={"order": order}, headers=headers, timeout=10)
    except requests.RequestException:
        continue
    if response.ok or response.status_code == 402:
        sys.exit(0 if response.ok else 1)
sys.exit(75)
