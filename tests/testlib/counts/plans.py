"""
Plans of small elections for tests/e2e/scripted, and their results by plain counting.
"""
import datetime

import testlib  # noqa: F401
from verify.winners import settle

LATIN = ["Ada", "Ben", "Cem", "Dot", "Eve", "Fay", "Gus", "Hal"]
# One letter each, so that a PDF reader's idea of their direction does not matter.
HEBREW = [letter * 3 for letter in "אבגדהחטל"]
IDS = "abcdefgh"
TITLES = {"chair": "Chair", "board": "Board", "plan": "First project"}


def contest(ident, names, kind="choose", **more):
    """A name that is None makes a placeholder candidate."""
    options = [{"id": IDS[i], "name": {"en": name or f"Spare{i}"},
                **({} if name else {"spare": True})} for i, name in enumerate(names)]
    seats = {"seats": 1} if "needed" in more or "rule" in more else {}
    return {"id": ident, "type": kind, "title": {"en": TITLES[ident]}, "options": options,
            **seats, **more}


def plan(contests, ballots, units=1, weights=None, **more):
    """ballots: for each voter a list of numbers per contest, or None for an absentee."""
    ids = ["north", "south"][:units]
    definition = {
        "format": more.pop("format", 3), "title": {"en": "Plan"}, "languages": ["en"],
        "rehearsal": True, "threshold": 1, "trustees": ["t1.card"], "finish_minutes": 0,
        "registrar": "registrar.card", "officer": "officer.card", "contests": contests,
        "publish_min": more.pop("publish_min", 1),
        **({"weights_reveal": "accepted"} if weights else {}),
        "units": [{"id": u, "name": {"en": u.title()},
                   **({"merge_into": ids[0]} if u != ids[0] else {})} for u in ids],
        "styles": [{"id": u, "unit": u, "contests": [c["id"] for c in contests]} for u in ids]}
    voters = [{"style": i % units, "weight": weights[i] if weights else 1,
               **({} if ballot is None else {"ballot": ballot})}
              for i, ballot in enumerate(ballots)]
    return {"definition": definition, "voters": voters, "minutes": 29000000, "hours": 0,
            "before": [], "during": [], "decisions": [], **more}


def note(kind, ident=None, option=None, text="See the minutes."):
    return [kind, ident, option, f"en={text}"]


def corrections(ident, count):
    return [note("correction", ident, None, f"Note {i}.") for i in range(count)]


# --- random plans --------------------------------------------------------------------------------

def random_contest(rng, ident, names, is_weighted):
    kinds = ["choose", "choose", "score"] + ([] if is_weighted else
                                             ["stv", "stv", "mixed", "schulze", "borda"])
    kind = rng.choice(kinds)
    count = {"mixed": rng.randint(6, 8), "stv": rng.randint(3, 4)}.get(kind, rng.randint(3, 5))
    names = names[:count - 1] + [None if rng.random() < .4 else names[count - 1]]
    seats = rng.choice([1, 1, 2] + [6] * (count == 8)) if count > 3 else 1
    if kind in ("schulze", "borda"):
        return contest(ident, names, "ranked", rule=kind, seats=seats)
    if kind in ("stv", "mixed"):
        return contest(ident, names, "ranked", rule="stv", seats=seats,
                       ranks=2 if kind == "stv" else 3)
    rule = {"needed": rng.choice(["most", "most", "half"]) if kind == "choose" else "most",
            "seats": seats, "tie": "lot"} if rng.random() < .85 else {}
    limits = {"min": 1, "max": seats, "blank": True} if kind == "choose" else \
        {"each_max": 3, "max": 3 * count}
    return contest(ident, names, kind, count="weight" if is_weighted else "heads", **limits, **rule)


def random_vote(rng, c, named):
    if c["type"] == "ranked":
        most = min(named, c.get("ranks", len(c["options"]) - 1))
        return rng.sample(range(named), rng.randint(0 if rng.random() < .2 else 1, most))
    if c["type"] == "score":
        return [rng.randint(0, 3) * (i < named) for i in range(len(c["options"]))]
    chosen = [] if rng.random() < .1 else rng.sample(range(named), rng.randint(1, c["max"]))
    return [int(not chosen)] + [int(i in chosen) for i in range(len(c["options"]))]


def random_decisions(rng, p):
    out = []
    for c in p["definition"]["contests"]:
        ids = list(names_of(p, c))
        tied = [] if c["type"] == "ranked" else by_votes(p, c)[1]
        if rng.random() < .7:
            out += [note("lot", c["id"], o) for o in rng.sample(tied or ids, 2)[:rng.randint(1, 2)]]
        for kind, chance in ("declined", .3), ("annulled", .1), ("other", .1):
            if rng.random() < chance:
                out.append(note(kind, c["id"], rng.choice(ids)))
        if rng.random() < .08:
            out.append(note("annulled", c["id"]))
    if rng.random() < .08:
        out += [note("other")] * 8 + [note("annulled")]
    return out


def random_plan(rng):
    is_weighted, names = rng.random() < .15, list(LATIN)
    if rng.random() < .4:
        names = [rng.choice([HEBREW[i], HEBREW[i], name]) for i, name in enumerate(names)]
    contests = [random_contest(rng, ident, names, is_weighted)
                for ident in list(TITLES)[:rng.choice([1, 1, 2])]]
    before, during, named = [], [], []
    for c in contests:
        named.append(sum("spare" not in o for o in c["options"]))
        if named[-1] < len(c["options"]) and rng.random() < .4:
            before.append(note("named", c["id"], None, names[named[-1]]))
            named[-1] += 1
        if rng.random() < .5:
            during += [note("withdrawal", c["id"], o)
                       for o in rng.sample(IDS[:named[-1]], rng.choice([1, 1, 2]))]
        if rng.random() < .03:
            during.append(note("called-off", c["id"]))
    if rng.random() < .15:
        during = corrections(contests[0]["id"], rng.randint(64, 70)) + during
    ballots = [[random_vote(rng, c, n) for c, n in zip(contests, named)]
               for _ in range(rng.randint(3, 9))] + [None] * rng.randint(0, 2)
    p = plan(contests, ballots, units=rng.choice([1, 1, 2]), format=rng.choice([3, 4]),
             weights=[rng.randint(1, 3) for _ in ballots] if is_weighted else None,
             before=before, during=during, minutes=29000000 + rng.randrange(10**6),
             hours=rng.randint(-12, 14))
    p["decisions"] = random_decisions(rng, p)
    return p


# --- plain counting ------------------------------------------------------------------------------

def date_of(p):
    return (datetime.datetime(1970, 1, 1) +
            datetime.timedelta(minutes=p["minutes"], hours=p["hours"])).date()


def announced(p, when, kind, c):
    """The options that announcements of one kind name in a contest; None is the whole contest."""
    return [option for k, ident, option, _ in p[when] if (k, ident) == (kind, c["id"])]


def names_of(p, c):
    """Maps the id of each named option to its name."""
    given = {c["options"][-1]["id"]: text[3:] for _, ident, _, text in p["before"]
             if ident == c["id"]}
    return {o["id"]: given.get(o["id"], o["name"]["en"]) for o in c["options"]
            if "spare" not in o or o["id"] in given}


def standing(p, c):
    return [o for o in names_of(p, c) if o not in announced(p, "during", "withdrawal", c)]


def cast(p, c):
    """(weight, numbers) of every ballot."""
    at = p["definition"]["contests"].index(c)
    return [(v["weight"], v["ballot"][at]) for v in p["voters"] if "ballot" in v]


def votes_of(p, c):
    """Votes by option id. For STV: first choices among candidates who have not withdrawn."""
    if c["type"] == "ranked":
        firsts = [next((IDS[i] for i in ranking if IDS[i] in standing(p, c)), None)
                  for _, ranking in cast(p, c)]
        return {o: firsts.count(o) for o in names_of(p, c)}
    first = int(c.get("blank", False))
    return {o: sum(w * numbers[first + IDS.index(o)] for w, numbers in cast(p, c))
            for o in names_of(p, c)}


def seat(claims, seats):
    """(elected, tied) among the options, given each one's score."""
    above = {o: sum(other > claim for other in claims.values()) for o, claim in claims.items()}
    reach = {o: sum(other >= claim for other in claims.values()) for o, claim in claims.items()}
    return ([o for o in claims if reach[o] <= seats],
            [o for o in claims if above[o] < seats < reach[o]])


def by_votes(p, c):
    if "needed" not in c:
        return [], []
    valid = sum(w for w, numbers in cast(p, c) if not numbers[0])
    least = valid // 2 + 1 if c["needed"] == "half" else 1
    votes = votes_of(p, c)
    return seat({o: votes[o] for o in standing(p, c) if votes[o] >= least}, c["seats"])


def statuses(p, c, elected, tied):
    """The status of each named option, from the winners of the count and the decisions."""
    has_rule = ("needed" in c or "rule" in c) and not announced(p, "during", "called-off", c)
    out = {o: "withdrawn" if o not in standing(p, c) else "undecided" if not has_rule else
           "elected" if o in elected else "level" if o in tied else "not elected"
           for o in names_of(p, c)}
    return settle(out, c.get("seats", 0), [(kind, option) for kind, ident, option, _
                                           in p["decisions"] if ident in (None, c["id"])])
