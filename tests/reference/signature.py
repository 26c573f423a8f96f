#!/usr/bin/env python3
"""
Generates Ed25519 edge cases, with the verdicts that protocol.md 5.2 requires.

    signature.py > tests/vectors/verify/signature.json

Their points have small-order components, on which libraries disagree. The secret key is that of the
second test in RFC 8032, 7.1.
"""
import hashlib
import json

from verify import ed25519
from verify.errors import Refused
from verify.field import P, Q, total

SEED = bytes.fromhex("4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb")
HALVES = hashlib.sha512(SEED).digest()
A = (int.from_bytes(HALVES[:32], "little") & (1 << 254) - 8 | 1 << 254) % Q   # the secret scalar
# A point of order 8.
ORDER_8 = ed25519.decode(bytes.fromhex(
    "26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05"))
# Non-canonical encodings of small-order points: a sign bit with x = 0, or y >= p.
NON_CANONICAL = [(y | sign << 255).to_bytes(32, "little")
                 for y, sign in ((1, 1), (P - 1, 1), (P, 0), (P, 1), (P + 1, 0), (P + 1, 1))]


def point(number, eighths=0):
    """A multiple of the generator plus a multiple of the point of order 8."""
    return ed25519.encode(total([(number, ed25519.BASE), (eighths, ORDER_8)]))


def challenge(r, key, message):
    return int.from_bytes(hashlib.sha512(r + key + message).digest(), "little") % Q


def forge(r, number, key, wanted=lambda k: True):   # number: the nonce behind R
    """Signs, with this R and the secret A, the first message whose challenge is wanted."""
    for i in range(256):
        message = bytes([i])
        k = challenge(r, key, message)
        if wanted(k):
            return key, message, r + ((number + k * A) % Q).to_bytes(32, "little")
    raise ValueError("no such message")


def verdict(key, message, signature):
    """Applies the checks of 5.2 in order."""
    try:
        ed25519.check_key(key)
    except Refused:
        return "key"
    return "holds" if ed25519.holds(key, signature, message) else "signature"


def cases():
    key, number = point(A), 12345
    r = point(number)
    sound = forge(r, number, key)
    yield "a sound signature", sound
    s = int.from_bytes(sound[2][32:], "little")
    yield "S with the order added", (*sound[:2], r + (s + Q).to_bytes(32, "little"))
    for t in range(1, 8):
        yield f"R and {t}/8", forge(point(number, t), number, key)
        more = point(A, t)
        yield (f"the key and {t}/8, where that is not seen",
               forge(r, number, more, lambda k: k % 8 == 0))
        yield (f"the key and {t}/8, and R less as much",
               forge(point(number, -t % 8), number, more, lambda k: k % 8 == 1))
    for t in range(8):
        yield f"R is {t}/8 alone", forge(point(0, t), 0, key)
        yield f"the key is {t}/8 alone", forge(r, number, point(0, t))
    for strange in NON_CANONICAL:
        yield "R in another encoding", forge(strange, 0, key)
        yield "the key in another encoding", forge(r, number, strange)


def main():
    print("[\n" + ",\n".join(json.dumps({
        "what": what, "verdict": verdict(*case),
        **{name: data.hex() for name, data in zip(("key", "message", "signature"), case)}})
        for what, case in cases()) + "\n]")


if __name__ == "__main__":
    main()
