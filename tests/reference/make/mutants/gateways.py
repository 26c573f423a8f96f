"""Mutants of remote voting (protocol.md 7.22, 7.23)."""
from verify.rules import DEVICE, TEST

from ..elections.gateways import GATEWAY, ONLINE, ORIGIN
from .definition import _manifest
from .registry import mutant, mutants


def _gateways(*origins, **more):
    return _manifest(remote={**ONLINE["remote"], "gateways": list(origins)}, **more)


mutants("outage", "manifest", {
    "remote_voting_with_revotes": _manifest(revote="last"),
    "remote_voting_without_help": _manifest(remote={"gateways": [ORIGIN]}),
    "remote_voting_with_an_unknown_key": _manifest(remote={**ONLINE["remote"], "port": 1}),
    "no_gateway": _gateways(),
    "five_gateways": _gateways(*(f"{ORIGIN}:{port}" for port in range(1, 6))),
    "a_gateway_twice": _gateways(ORIGIN, ORIGIN),
    "a_gateway_with_a_path": _gateways(ORIGIN + "/"),
    "a_gateway_with_a_line_feed": _gateways(ORIGIN + "\n"),
    "a_gateway_in_upper_case": _gateways("https://Vote.example.org"),
    "a_gateway_without_a_host": _gateways("https://:80"),
    "a_gateway_with_port_0": _gateways(ORIGIN + ":0"),
    "a_gateway_with_a_long_port": _gateways(ORIGIN + ":100000"),
    "a_gateway_of_65_bytes": _gateways("https://" + "a" * 57),
    "a_gateway_without_tls": _gateways("http://localhost", rehearsal=False, dkg_min_minutes=60),
})
mutants("outage", "blocks", {
    "a_gateway_of_64_bytes": _gateways("https://" + "a" * 56),
    "a_rehearsal_without_tls": _gateways("http://localhost:8080", rehearsal=True),
})
mutants("online", "roll", {
    "a_gateway_that_the_manifest_does_not_list":
        lambda c: c.block_after(DEVICE, 0, c.e.enrolled.device(9, b"https://example.org")),
    "a_listed_gateway_without_tls":
        lambda c: c.block_after(DEVICE, 0, c.e.enrolled.device(9, b"http://vote.example.org")),
})


@mutant("online", "tests")
def a_test_from_a_gateway(c):
    c.put(TEST, 0, c.e.closed.test(GATEWAY, "ann", c.e.lock(0, [7])))
