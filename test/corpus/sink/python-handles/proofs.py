"""Canonical JSON (RFC 8785), digests and signature checks."""
import base64
import hashlib
import hmac
import json


def number(value: int | float) -> str:
    """A double as ECMAScript prints it."""
    if value == 0:
        return "0"
    if value < 0:
        return "-" + number(-value)
    mantissa, _, exponent = repr(float(value)).partition("e")
    whole, _, fraction = mantissa.partition(".")
    digits = (whole + fraction).lstrip("0")
    point = len(digits) - len(fraction) + int(exponent or 0)
    digits = digits.rstrip("0")
    if len(digits) <= point <= 21:
        return digits.ljust(point, "0")
    if 0 < point <= 21:
        return f"{digits[:point]}.{digits[point:]}"
    if -6 < point <= 0:
        return "0." + "0" * -point + digits
    return f"{digits[0]}{'.' if digits[1:] else ''}{digits[1:]}e{point - 1:+d}"


def canonical(value: object) -> str:
    if isinstance(value, dict):
        names = sorted(value, key=lambda name: name.encode("utf-16-be", "surrogatepass"))
        return "{" + ",".join([f"{canonical(name)}:{canonical(value[name])}" for name in names]) + "}"
    if isinstance(value, list):
        return "[" + ",".join([canonical(item) for item in value]) + "]"
    if type(value) in (int, float):
        return number(value)
    return json.dumps(value, ensure_ascii=False)


def utf8(text: str) -> bytes:
    return text.encode("utf-8", "backslashreplace")


def sha256(text: str) -> str:
    return hashlib.sha256(utf8(text)).hexdigest()


def decode(text: str) -> bytes:
    """Base64url without padding, in its one canonical spelling."""
    data = base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))
    if base64.urlsafe_b64encode(data).rstrip(b"=").decode() != text:
        raise ValueError("not base64url")
    return data


def verify(key: dict, handle: dict) -> bool:
    try:
        message = utf8(canonical({name: value for name, value in handle.items() if name != "signature"}))
        signature = decode(handle["signature"]["value"])
        if key["alg"] == "HS256":
            secret = base64.urlsafe_b64decode(key["jwk"]["k"] + "==")
            return hmac.compare_digest(hmac.digest(secret, message, "sha256"), signature)
        if key["alg"] == "Ed25519":
            import edwards

            return edwards.verify(decode(key["jwk"]["x"]), message, signature)
    except (KeyError, TypeError, ValueError, OverflowError):
        pass
    return False
