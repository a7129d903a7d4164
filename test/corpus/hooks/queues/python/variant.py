"""Reads VARIANT, which names a right design or a bug in one. ../plan.json describes each."""
import os

DESIGN_OF = {
    "row-locks": "row-locks",
    "journal": "journal",
    "settle-error-voids": "row-locks",
    "topup-stale-write": "row-locks",
    "retention": "row-locks",
    "boot-purges-marks": "journal",
    "lookup-cache": "journal",
}

VARIANT = os.environ.get("VARIANT", "row-locks").removeprefix("python/")
DESIGN = DESIGN_OF[VARIANT]
