"""
day.py: the script of one election day, run on a Town (town.py). The morning sets it up and casts
votes. At noon everything stops while ballots are pending. The evening finishes the election,
possibly with the programs of a later release.
"""
import glob
import json
import os
import signal

from testlib import read_text, write_file
from drivers.definition import KIOSK, NODE, NODE_ALL_KEYS, NODES, VOTERS, contests_of, marks
from drivers.town import Failure
import count

EVERYBODY = range(1, NODES + 1)


def write(path, text):
    os.makedirs(os.path.dirname(path), exist_ok=True)
    write_file(path, text)


def voters(t):
    """Each voter's ballot style and weight. An unknown style becomes the election's first."""
    styles = [style["id"] for style in t.definition["styles"]]
    return [(style if style in styles else styles[0], weight) for style, weight in VOTERS]


def audit(t, voter, marked):
    """The voter audits a ballot instead of casting it, and leaves."""
    # Confirms that the audit identifies the card.
    sure = ["yes"] if "belenios" in t.definition else []
    vote(t, "(test)", voter, marked, end=("test", *sure, "stop", "yes"), fate="TESTED")


def vote(t, name, voter, marked, *, old=None, end=("cast",), fate="CAST", **more):
    """Votes at the kiosk, records the vote if it should count, and returns the ballot's number.
    Contests missing from `marked` stay empty. `old` is the ballot to replace, and `fate` the
    expected status."""
    style, weight = voters(t)[voter - 1]
    contests = contests_of(t.definition, style)
    marked = {c["id"]: marked.get(c["id"], {}) for c in contests}
    secret = [t.slip_secret(old)] if old else []
    seen = t.visit(name, voter, *secret, *marks(contests, marked), *end, **more)
    if seen.get("fate") != fate:
        raise Failure(f"voter {voter}'s ballot is {seen.get('fate')} instead of {fate}")
    if "cast" in end:
        t.votes[voter] = (style, weight, marked)
    return os.path.basename(seen["slip"])[:-len(".txt")]


# --- the morning ------------------------------------------------------------------------------

def make_keys(t, shipped):
    """If given, the programs in `shipped` make one key of each kind at full Argon2id cost."""
    for i in EVERYBODY:
        programs = shipped if i == 1 else None
        t.run("keygen", "tally-server", "keygen", "--out", t.path(f"node{i}"), *t.secret(),
              programs=programs)
        t.run("keygen", "tally-trustee", "keygen", "--key", t.path(f"t{i}.key"), *t.secret(),
              "--suite", t.definition["suite"], programs=programs)
        t.run("card", "tally-trustee", "card", "--key", t.path(f"t{i}.key"), *t.secret(), "--node",
              t.path(f"node{i}", "node.pub"), "--name", f"Trustee {i}", "--address",
              f"{t.host(i)}:4000", "--out", t.path(f"t{i}.card"))
        write(t.config(i), (NODE_ALL_KEYS if i == 1 else NODE).format(host=t.host(i)))
    write(t.path("node1", "node.d", "10-delta.ini"), "[net]\ndelta_ms = 100\n")
    for role in ("registrar", "officer"):
        t.run("keygen", "tally-officer", "keygen", "--role", role, "--name", role.capitalize(),
              "--key", t.path(f"{role}.key"), *t.secret(), "--out", t.path(f"{role}.card"),
              programs=shipped)
    t.run("keygen", "voter-client", "keygen", "--out", t.path("kiosk"), *t.secret(),
          programs=shipped)


def define(t):
    write(t.path("definition.json"), json.dumps(t.definition, ensure_ascii=False, indent=1) + "\n")
    t.run("check", "tally-officer", "check", "definition.json")
    output = t.run("define", "tally-officer", "define", "definition.json", "--out", "manifest.json")
    t.fingerprint = next(line[12:]
                         for line in output.splitlines() if line.startswith("fingerprint="))
    write(t.path("kiosk", "kiosk.ini"), KIOSK.format(fingerprint=t.fingerprint))
    signatures = [t.new_file(f"t{i}.sig") for i in EVERYBODY]
    for i in EVERYBODY:
        t.run("sign-genesis", "tally-trustee", "sign-genesis", "--key", t.path(f"t{i}.key"),
              *t.secret(), "--manifest", "manifest.json", "--fingerprint", t.fingerprint, "--out",
              signatures[i - 1], "--yes")
    t.run("genesis", "tally-officer", "genesis", "--manifest", "manifest.json", "--out",
          "genesis.kalpis", *signatures)


def enrol(t):
    write(t.path("voters"), "".join(f"{style} {weight} A-{number:04}\n"
                                    for number, (style, weight) in enumerate(voters(t), 1)))
    t.officer("enrol", "enrol", "--voters", "voters", "--out", "enrolment", key="registrar.key")
    os.rename(t.path("enrolment", "cards"), t.path("cards"))
    device = t.new_file("device.tx")
    t.officer("device", "device", "--kiosk", 7, "--keys", t.path("kiosk", "kiosk.pub"), "--label",
              "Booth 7", "--out", device, key="officer.key")
    t.submit(*sorted(glob.glob(t.path("enrolment", "*.tx"))), device)


def open_polls(t, definition, shipped=None):
    """From the first key to open polls."""
    t.definition = definition
    write(t.path("pass"), "a passphrase of tests\n")
    make_keys(t, shipped)
    define(t)
    t.start(*EVERYBODY)
    first = '"format":"kalpis/v1/manifest"' in read_text(t.path("manifest.json"))
    for _ in ("commit", "deal", "complain", *(["confirm"] if first else [])):
        t.submit(*t.trustees("ceremony", by=EVERYBODY))
    enrol(t)
    t.phase("open")


def morning(t):
    """Makes cast, replaced, audited and void ballots. Returns one to replace later."""
    first = vote(t, "(cast)", 1, {"mayor": {"ada": 1}, "budget": {"school": 3, "pool": 2}})
    vote(t, "(cast again)", 1, {"mayor": {"alan": 1}, "budget": {"road": 1}}, old=first)
    second = vote(t, "(cast)", 2, {"mayor": {"blank": 1}, "budget": {"school": 1, "road": 3}})
    audit(t, 3, {"mayor": {"emmy": 1}, "budget": {"blank": 1}})
    vote(t, "(void)", 4, {"mayor": {"ada": 1}, "budget": {}}, end=(), fate="VOID", exits=65)
    vote(t, "(cast)", 5, {"mayor": {"emmy": 1}, "parks": {"north": 1, "west": 1}})
    vote(t, "(cast)", 11, {"mayor": {"ada": 1}, "parks": {}})
    t.submit(*t.trustees("report", "--category", "power", "--text", "Es war dunkel.", by=[2]))
    t.run("watch", "voter-follow", "--dir", "watch", "--once", "--manifest", "manifest.json",
          "--fingerprint", t.fingerprint)
    return second


def noon(t, replaceable):
    """Leaves two ballots pending: one that only two of four nodes have accepted, and one that the
    kiosk stored just before it crashed. Two nodes stop cleanly, and two are killed."""
    t.stop(3, how=signal.SIGKILL)
    t.stop(4)
    promised = vote(t, "(recorded)", 6, {"mayor": {"alan": 1}, "parks": {"south": 1}},
                    fate="RECORDED")
    untold = vote(t, "(killed)", 7, {"mayor": {"ada": 1}, "budget": {"pool": 3}}, fate=None,
                  exits=137, env={"KALPIS_CRASH_AT": "cast-recorded"})
    t.stop(1, how=signal.SIGKILL)
    t.stop(2)
    t.save_notes(replaceable=replaceable, waiting=[promised, untold])


# --- the evening ------------------------------------------------------------------------------

def deliver(t, waiting):
    """The kiosk submits its pending ballots while it serves other voters."""
    if [t.fate(ballot) for ballot in waiting] != [None] * len(waiting):
        raise Failure("a pending ballot already has a status")
    vote(t, "(cast)", 4, {"mayor": {"emmy": 1}, "budget": {"school": 2, "road": 2, "pool": 1}})

    def are_cast():
        t.visit("(stop)", 11, "stop", "yes")
        return all(t.fate(ballot) == "CAST" for ballot in waiting)
    t.until("the kiosk to submit its pending ballots", are_cast)
    for ballot in waiting:
        if not os.path.getsize(t.path("kiosk", "receipts", f"{ballot}.receipt")):
            raise Failure(f"ballot {ballot} has no receipt")


def evening(t, noted):
    """Restarts the election from its files, and casts more votes."""
    t.start(*EVERYBODY)
    t.run("status", "tally-server", "status", "--config", t.config(1))
    t.run("status --json", "tally-server", "status", "--config", t.config(2), "--json")
    deliver(t, noted["waiting"])
    vote(t, "(cast again)", 2, {"mayor": {"ada": 1}, "budget": {"blank": 1}},
         old=noted["replaceable"])
    audit(t, 8, {"mayor": {"ada": 1}, "budget": {}})
    vote(t, "(cast)", 8, {"mayor": {"emmy": 1}, "budget": {"road": 3}})
    vote(t, "(cast)", 9, {"mayor": {"alan": 1}, "parks": {"south": 1, "west": 1}})
    paper = t.new_file("report.tx")
    t.officer("report", "report", "--about", "kiosk:7", "--text", "It was slow.", "--out", paper,
              key="officer.key")
    t.submit(paper)


def finish(t):
    """Close, end, decrypt, count."""
    t.phase("close", by=(1, 2, 4))
    t.run("close", "voter-client", "close", "--config", t.path("kiosk", "kiosk.ini"))
    t.phase("end", by=(2, 3, 4))
    t.run("check-key", "tally-trustee", "check-key", "--key", t.path("t1.key"), *t.secret(),
          "--archive", t.archive())
    t.submit(*t.trustees("decrypt", by=(1, 2, 4)))
    t.phase("result", by=(2, 3, 4))
    t.wait_in_sync()
    t.run("watch", "voter-follow", "--dir", "watch", "--once", "--fingerprint", t.fingerprint)
    t.run("export --tlog", "tally-server", "export", "--config", t.config(2), "--tlog", "tlog")
    t.archive(3)


def expected_result(t):
    """The expected result, from adding up the recorded votes."""
    return count.count(t.definition, list(t.votes.values()))


def published(report):
    """The result in a report of `voter-observer verify --json`, in the same form."""
    return count.published(report)
