"""
gateway_cases.py: real gateways and nodes on loopback, for test_gateway and full_gateway.

Ballots come from `cast make`: the nth card votes for option n modulo 3.
"""
import contextlib
import os
import resource
import socket

from testlib import BUILD, expect, read, write_file
import count
import elections
from testlib.polls.gateway import start_remote_election, stop_remote_election
from verify.hashing import h   # the protocol's domain-separated hash

WITNESS = 128   # credential, blinding, signature


def ballot_files(e, name):
    """A new ballot for each card."""
    cast, secret = os.path.join(BUILD, "tests", "e2e", "cast"), e.path(f"{name}.secret")
    os.mkdir(e.path(name))
    e.run(cast, "keygen", secret, e.path(f"{name}.pub"))
    e.run(cast, "make", e.archive(), secret, e.path(name), e.path("cards"), timeout=600)
    return [e.path(name, file) for file in sorted(os.listdir(e.path(name)))]


def make_ballots(e, name):
    return [read(file) for file in ballot_files(e, name)]


def cast_at_once(e, gateway, files, phones):
    """Returns the seconds until the last receipt was verified."""
    output = e.run(os.path.join(BUILD, "tests", "e2e", "phones"), e.path("manifest.json"),
                   gateway.port, phones, *files, timeout=400).stdout
    return float(output.split("=")[1])


@contextlib.contextmanager
def slow_connections(gateway, count):
    """Clients that stop in the middle of a header or of a ballot; the oldest comes first."""
    hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
    starts = (b"GET / HTTP/1.1\r\nX: " + b"x" * 7000,
              b"POST /ballot HTTP/1.1\r\nHost: a\r\nContent-Length: 600\r\n\r\n" + bytes(599))
    with contextlib.ExitStack() as stack:
        sockets = []
        for i in range(count):
            sockets.append(stack.enter_context(
                socket.create_connection(("127.0.0.1", gateway.port), timeout=60)))
            sockets[-1].sendall(starts[i % 2])
        yield sockets


def credential(ballot):
    return ballot[-WITNESS:][:32]


def tracker(e, ballot):
    """The hash that identifies a ballot (protocol.md 7.7)."""
    election = bytes.fromhex(e.fingerprint)
    commitment = h("cred", election, credential(ballot), ballot[-WITNESS:][32:64])
    return h("tracker", election + ballot[1:3] + commitment + ballot[3:-WITNESS])


class Polls:
    """An election with gateways, and the ballots that are expected to count."""

    def __init__(self, folder, voters, gateways, is_open=True):
        self.definition = elections.base([elections.contest("chair", "choose", 3, min=1, max=1)],
                                         threshold=3, batch_wait_ms=0)
        self.e, self.gateways, self.codes = start_remote_election(
            folder, os.path.join(BUILD, "cheap"), self.definition, [("a", 1)] * voters, gateways,
            is_open=is_open)
        self.ballots = []
        self.used = 0
        self.counted = []

    def stop(self):
        stop_remote_election(self.e, self.gateways)

    def next_ballot(self, counts=True):
        self.ballots = self.ballots or make_ballots(self.e, "ballots")
        if counts:
            self.counted.append(("a", 1, {"chair": {f"o{self.used % 3 + 1}": 1}}))
        self.used += 1
        return self.ballots[self.used - 1]

    def receipt(self, gateway, ballot):
        def ask():
            return gateway.request("/receipt", tracker(self.e, ballot))
        gateway.wait_for("receipt", lambda: ask()[0] == 200)
        return ask()[1]

    def check_receipt(self, receipt):
        write_file(self.e.path("one.receipt"), receipt)
        self.e.run(self.e.program("voter-observer"), "receipt", self.e.path("one.receipt"),
                   "--fingerprint", self.e.fingerprint, "--archive", self.e.archive(), ok=(0,))

    def check_result(self, archive):
        expect(count.published(self.e.verify(archive)), count.count(self.definition, self.counted),
               "the result")
