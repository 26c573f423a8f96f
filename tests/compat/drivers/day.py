"""
day.py: the rest of the stored election day of v1/, run on a Town (town.py). It was stopped while
two ballots were pending: one that only two of four nodes had accepted, and one that the kiosk had
stored just before it crashed.
"""
import os

from drivers.town import Failure

EVERYBODY = range(1, 5)
# The ballot style and weight of voters 1, 2, and so on.
VOTERS = [("town", 1), ("town", 2), ("town", 1), ("town", 1), ("village", 1), ("village", 3),
          ("town", 1), ("town", 1), ("village", 1), ("village", 1), ("hamlet", 1)]


def contests_of(definition, style):
    ids = next(s["contests"] for s in definition["styles"] if s["id"] == style)
    return [c for c in definition["contests"] if c["id"] in ids]


def marks(contests, vote):
    """What a voter types at the kiosk, from the first contest to the command `lock`."""
    for contest in contests:
        points = [(number, vote[contest["id"]].get(option["id"], 0))
                  for number, option in enumerate(contest["options"], 1)]
        words = [f"{number}={n}" if contest["type"] == "score" else str(number)
                 for number, n in points if n]
        yield "blank" if vote[contest["id"]].get("blank") else " ".join(words) or "none"
        yield "next"
    yield "lock"


def voters(t):
    """Each voter's ballot style and weight. An unknown style becomes the election's first."""
    styles = [style["id"] for style in t.definition["styles"]]
    return [(style if style in styles else styles[0], weight) for style, weight in VOTERS]


def audit(t, voter, marked):
    """The voter audits a ballot instead of casting it, and leaves."""
    # Confirms that the audit identifies the card.
    sure = ["yes"] if "belenios" in t.definition else []
    vote(t, voter, marked, end=("test", *sure, "stop", "yes"), fate="TESTED")


def vote(t, voter, marked, *, old=None, end=("cast",), fate="CAST"):
    """Votes at the kiosk, records the vote if it should count, and returns the ballot's number.
    Contests missing from `marked` stay empty. `old` is the ballot to replace, and `fate` the
    expected status."""
    style, weight = voters(t)[voter - 1]
    contests = contests_of(t.definition, style)
    marked = {c["id"]: marked.get(c["id"], {}) for c in contests}
    secret = [t.slip_secret(old)] if old else []
    seen = t.visit(voter, *secret, *marks(contests, marked), *end)
    if seen.get("fate") != fate:
        raise Failure(f"voter {voter}'s ballot is {seen.get('fate')} instead of {fate}")
    if "cast" in end:
        t.votes[voter] = (style, weight, marked)
    return os.path.basename(seen["slip"])[:-len(".txt")]


def deliver(t, waiting):
    """The kiosk submits its pending ballots while it serves other voters."""
    if [t.fate(ballot) for ballot in waiting] != [None] * len(waiting):
        raise Failure("a pending ballot already has a status")
    vote(t, 4, {"mayor": {"emmy": 1}, "budget": {"school": 2, "road": 2, "pool": 1}})

    def are_cast():
        t.visit(11, "stop", "yes")
        return all(t.fate(ballot) == "CAST" for ballot in waiting)
    t.until("the kiosk to submit its pending ballots", are_cast)
    for ballot in waiting:
        if not os.path.getsize(t.path("kiosk", "receipts", f"{ballot}.receipt")):
            raise Failure(f"ballot {ballot} has no receipt")


def evening(t, noted):
    """Restarts the election from its files, and casts more votes."""
    t.start(*EVERYBODY)
    deliver(t, noted["waiting"])
    vote(t, 2, {"mayor": {"ada": 1}, "budget": {"blank": 1}},
         old=noted["replaceable"])
    audit(t, 8, {"mayor": {"ada": 1}, "budget": {}})
    vote(t, 8, {"mayor": {"emmy": 1}, "budget": {"road": 3}})
    vote(t, 9, {"mayor": {"alan": 1}, "parks": {"south": 1, "west": 1}})
    paper = t.new_file("report.tx")
    t.officer("report", "--about", "kiosk:7", "--text", "It was slow.", "--out", paper,
              key="officer.key")
    t.submit(paper)


def finish(t):
    """Close, end, decrypt, count."""
    t.phase("close", by=(1, 2, 4))
    t.run("voter-client", "close", "--config", t.path("kiosk", "kiosk.ini"))
    t.phase("end", by=(2, 3, 4))
    t.run("tally-trustee", "check-key", "--key", t.path("t1.key"), *t.secret(),
          "--archive", t.archive())
    t.submit(*t.trustees("decrypt", by=(1, 2, 4)))
    t.phase("result", by=(2, 3, 4))
    t.wait_in_sync()
    t.run("voter-follow", "--dir", "watch", "--once", "--fingerprint", t.fingerprint)
    t.run("tally-server", "export", "--config", t.config(2), "--tlog", "tlog")
    t.archive(3)
