"""
Random plans for tests/e2e/scripted with every counting rule, remote voting, late voters, restores
and each language.  Unlike those of plans.py they come without a plain count.
"""
from testlib.counts import plans
from testlib.counts.plans import IDS, LATIN, HEBREW, contest, note

ORIGIN = "https://vote.example.org"
KINDS = ["plurality", "score", "no rule", "majority", "motion", "quorum", "two counts", "minimum",
         "categories", "budget", "closed lists", "open lists", "stv", "mixed stv", "long stv",
         "schulze", "schulze with a cap", "borda"]
# Unlike the others, these have no weights.
RANKED = KINDS[KINDS.index("stv"):]
ANSWERS = {"en": ["Yes", "No"], "de": ["Ja", "Nein"], "fr": ["Oui", "Non"], "es": ["Sí", "No"]}


def named(ident, name, **more):
    return {"id": ident, "name": {"en": name}, **more}


def categories(rng):
    return [named("acme", "Acme 2", options=["a", "b"], max=1),
            *[named("youth", "Youth", options=["d"], min=1)] * rng.randint(0, 1)]


def apportion(rng):
    method = rng.choice(["dhondt", "sainte-lague", "hare"])
    divisor = {"first_divisor": rng.choice([10, 14])} if method == "sainte-lague" else {}
    return {"method": method, "threshold": rng.choice([0, 45, 200]), **divisor}


def ranked_contest(rng, ident, names, kind):
    if kind == "long stv":
        c = contest(ident, names, "ranked", rule="stv", seats=rng.randint(1, 3))
        c["options"] += [named(f"n{i}", f"Name {i}") for i in range(6)]
        return c
    more = {"stv": {"ranks": 2}, "mixed stv": {"ranks": 3},
            "schulze with a cap": {"categories": categories(rng), "seats": 2}}.get(kind, {})
    rule = next(word for word in kind.split() if word in ("stv", "schulze", "borda"))
    seats = rng.choice([1, 2, 6]) if kind == "mixed stv" else rng.randint(1, 2)
    return contest(ident, names if kind == "mixed stv" else names[:4], "ranked", rule=rule,
                   **{"seats": seats, **more})


def varied_contest(rng, ident, names, kind, language, is_weighted):
    if kind in RANKED:
        return ranked_contest(rng, ident, names, kind)
    most = {"needed": "most", "seats": rng.randint(1, 2), "tie": rng.choice(["lot", "again"])}
    majority = {"needed": rng.choice(["half", "two-thirds", "three-quarters"]),
                "needed_of": rng.choice(["votes", "votes", "ballots", "cards", "roll"])}
    lists = [named("red", "Red", options=["a", "b"]), named("blue", "Blue", options=["c"]),
             named("grey", "Grey", options=["d"])]
    more = {"no rule": {}, "majority": majority, "motion": majority,
            "quorum": {**most, "quorum": rng.randint(2, 9)},
            "two counts": {**most, "count": "both"},
            "minimum": {**most, "min_votes": rng.randint(1, 3)},
            "categories": {**most, "seats": 2, "categories": categories(rng)},
            "budget": {**most, "seats": rng.choice([2, 4]), "budget": {
                "amount": 10000, "unit": {"en": "EUR"}, "overrun": rng.choice(["skip", "stop"])}},
            "closed lists": {**most, "seats": rng.randint(2, 7), "apportion": apportion(rng)},
            "open lists": {**most, "seats": rng.randint(2, 4),
                           "apportion": {**apportion(rng), "lists": lists}}}.get(kind, most)
    options = ANSWERS[language] if kind == "motion" else names[:4]
    is_single = kind in ("motion", "majority", "closed lists")
    limits = {"each_max": 3, "max": 12} if kind == "score" else \
        {"min": 1, "max": 1 if is_single else rng.randint(1, 2), "blank": True}
    c = contest(ident, options, "score" if kind == "score" else "choose",
                **{"count": "weight" if is_weighted else "heads", **limits, **more})
    for option in c["options"] * (kind == "budget"):
        option["cost"] = rng.choice([1500, 4000, 6000, 9000])
    return c


def varied_decisions(rng, c):
    ids = IDS[:min(len(c["options"]), 4)]
    out = [note("lot", c["id"], o) for o in rng.sample(ids, rng.choice([0, 0, 1, 2]))]
    out += [note(kind, c["id"], rng.choice(ids))
            for kind, chance in (("declined", .25), ("annulled", .08), ("other", .08))
            if rng.random() < chance]
    return out + [note("annulled", c["id"])] * (rng.random() < .04)


def make_remote(p, restore=None):
    """restore: the text of the officer's report; the gateway then forgets the first ballot."""
    p["definition"]["remote"] = {"gateways": [ORIGIN], "help": {"en": "Ask."}}
    p["label"] = ORIGIN
    p["reported"] = sum("ballot" in v for v in p["voters"]) - bool(restore)
    if restore:
        p["restore"] = restore
    return p


def translated(value, language):
    """The plan with its English texts under another language's tag."""
    if isinstance(value, dict):
        return {language if k == "en" else k: translated(v, language) for k, v in value.items()}
    if isinstance(value, list):
        return [translated(v, language) for v in value]
    is_tagged = isinstance(value, str) and (value == "en" or value.startswith("en="))
    return language + value[2:] if is_tagged else value


def varied_plan(rng, first):
    """A plan whose first contest is of this kind, and the set of features that it has."""
    language = rng.choice(["en", "en", "de", "fr", "es"])
    names = [rng.choice([hebrew, name]) if rng.random() < .2 else name
             for hebrew, name in zip(HEBREW, LATIN)]
    seconds = [kind for kind in KINDS[:KINDS.index("mixed stv")] if kind != "two counts"]
    kinds = [first] + [rng.choice(seconds)] * (first != "two counts" and rng.random() < .25)
    is_weighted = first == "two counts" or (not set(kinds) & set(RANKED) and rng.random() < .15)
    contests = [varied_contest(rng, ident, names, kind, language, is_weighted)
                for ident, kind in zip(plans.TITLES, kinds)]
    ballots = [[plans.random_vote(rng, c, len(c["options"])) for c in contests]
               for _ in range(rng.randint(2, 6))] + [None] * rng.randint(0, 2)
    has_late = not is_weighted and rng.random() < .3
    p = plans.plan(contests, ballots, units=1 if has_late else rng.choice([1, 2]), format=4,
                   weights=[rng.randint(1, 3) for _ in ballots] if is_weighted else None,
                   publish_min=rng.choice([1, 1, 1, 2, 3]),
                   minutes=29000000 + rng.randrange(10**6))
    p["reported"] = sum(ballot is not None for ballot in ballots)
    if has_late:
        p["definition"]["card_changes"] = {"added": 2}
        p["voters"].append({**p["voters"].pop(0), "late": True})
    if rng.random() < .5:
        make_remote(p, "Restored from the backup of 3 May." if rng.random() < .5 else None)
    for c in contests:
        gone = rng.sample(IDS[:min(len(c["options"]), 4)], rng.choice([0, 0, 0, 1, 1, 2]))
        p["during"] += [note("withdrawal", c["id"], o) for o in gone]
        p["during"] += [note("called-off", c["id"])] * (rng.random() < .03)
        p["decisions"] += varied_decisions(rng, c)
    has = {"remote": "label" in p, "restore": "restore" in p, "late voters": has_late,
           "weights": is_weighted, "districts": len(p["definition"]["units"]) > 1}
    return translated(p, language), {
        *kinds, language, *(name for name, holds in has.items() if holds),
        *(n[0] for n in p["during"] + p["decisions"])}
