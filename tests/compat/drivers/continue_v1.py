"""
continue_v1.py: finishes an election that the first release left open (v1/NAME/town.tar.xz) with
today's programs. Nodes, kiosk, voters and trustees all use their old files, and the result must
equal the sum of the votes. test_v1_election and full_v1_belenios run it.
"""
import json
import os
import tarfile

from testlib import BUILD, ROOT, read_text, run_checks, write_file
from testlib.once import derive_keys_once
from drivers import day
from drivers.town import Town, reserve_subnet
import count as plain_count

V1 = os.path.join(ROOT, "tests", "compat", "v1")
SUBNETS = {"kalpis": 1, "belenios": 3}


def count(t):
    report = json.loads(t.run("voter-observer", "verify", "chain.kalpis", "--fingerprint",
                              t.fingerprint, "--json"))
    plain = plain_count.count(t.definition, list(t.votes.values()))
    published = plain_count.published(report)
    return ([] if plain == published and report["verdict"] == "yes" and
            report["turnout"]["live"] == len(t.votes) else
            [f"plain {plain}", f"published {published}", f"{report['turnout']}", report["verdict"]])


def define(t):
    """The old definition and key cards give the old manifest, if format 1 is requested."""
    old = read_text(t.path("definition.json"))
    write_file(t.path("definition.json"), '{ "format": 1,' + old.lstrip()[1:])
    t.run("tally-officer", "define", "definition.json", "--out", "again.json")
    same = read_text(t.path("again.json")) == read_text(t.path("manifest.json"))
    return [] if same else ["the manifest differs"]


def logs(t):
    """The log lines in which a node reports an error or a misbehaving peer."""
    return [line for i in day.EVERYBODY for line in read_text(t.path(f"node{i}.log")).splitlines()
            if " error " in line or " evidence " in line or " peer-bad " in line]


def main(name):
    subnet = SUBNETS[name]
    with reserve_subnet(subnet) as folder:
        with tarfile.open(os.path.join(V1, name, "town.tar.xz")) as tar:
            tar.extractall(folder)
        t = Town(folder, os.path.join(BUILD, "cheap"), subnet, derive_keys_once(folder))
        noted = t.load_notes()
        try:
            return run_checks([
                ("a_definition_gives_the_same_manifest", lambda: define(t)),
                ("nodes_kiosk_and_cards_go_on", lambda: day.evening(t, noted)),
                ("old_keys_decrypt_the_result", lambda: day.finish(t)),
                ("the_result_is_the_plain_count", lambda: count(t)),
                ("no_node_complains", lambda: logs(t)),
            ])
        finally:
            t.stop(*list(t.nodes))
