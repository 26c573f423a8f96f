"""
comet.py: finds the CometBFT program for demos and tests, and asks it for the current proposer.
"""
import hashlib
import json
import os
import shutil
import socket
import sys

from testlib import read_text

HOW = "CometBFT is not here.  Next: make cometbft"


def find_cometbft():
    """The program, or None: $COMETBFT, else in PATH, else where `go install` leaves it."""
    places = [os.environ.get("COMETBFT"), shutil.which("cometbft"),
              os.path.expanduser("~/go/bin/cometbft")]
    return next((os.path.abspath(p) for p in places if p and os.access(p, os.X_OK)), None)


def real_or_mock(build):
    """The real program, or else the mock (tests/e2e/cometbft.c). CI=true requires the real one."""
    program = find_cometbft()
    if program is None and os.environ.get("CI") == "true":
        print(f"[  FAILED  ] on_the_real_cometbft: {HOW}\n0 passed, 1 failed", flush=True)
        sys.exit(1)
    return program or os.path.join(os.path.abspath(build), "tests", "e2e", "cometbft")


def show_the_way():
    """Adds CometBFT to PATH, where nodes look for it. Returns False if it is not installed."""
    program = find_cometbft()
    if program is not None:
        os.environ["PATH"] = os.path.dirname(program) + os.pathsep + os.environ["PATH"]
    return program is not None


def _ask(data, question):
    """Sends an RPC request. It goes through /proc, since the socket's path may be too long."""
    folder = os.open(os.path.join(data, "cometbft"), os.O_RDONLY | os.O_DIRECTORY)
    try:
        with socket.socket(socket.AF_UNIX) as s:
            s.settimeout(30)
            s.connect(f"/proc/self/fd/{folder}/rpc.sock")
            s.sendall(f"GET /{question} HTTP/1.0\r\n\r\n".encode())
            answer = b"".join(iter(lambda: s.recv(65536), b""))
    finally:
        os.close(folder)
    return json.loads(answer.split(b"\r\n\r\n", 1)[1])["result"]


def proposer(data, manifest):
    """The number of the node whose turn it is to propose."""
    address = _ask(data, "consensus_state")["round_state"]["proposer"]["address"].lower()
    cards = json.loads(read_text(manifest))["trustees"]
    return next(i for i, card in enumerate(cards) if address ==
                hashlib.sha256(bytes.fromhex(card["cometbft_keys"])[:32]).hexdigest()[:40])


if __name__ == "__main__":
    print(real_or_mock(sys.argv[1]))   # for tests/e2e/town.bash
