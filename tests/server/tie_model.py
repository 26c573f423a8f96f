"""
tie_model.py: random questions with many ties, under each of the console's rules, and their winners
by brute force.  The model tries every set of winners, and shares no method with the product.
"""
import itertools
import math
from fractions import Fraction

from testlib.counts.ranked_count import place_plainly

VOTERS = 6
NAMES = ["Łukasz Wójcik", "Siobhán O'Neill", "Nguyễn Văn An", "Amara Okoye", "Björn Åkesson",
         "Zoë Brontë"]
HOUSES = ["Ash", "Birch", "Cedar"]
MEMBERS = VOTERS + 1
EQUAL, UNEQUAL = [1] * MEMBERS, [3, 2, 1, 1, 2, 3, 2]   # the members' weights
FRACTIONS = {"half": Fraction(1, 2), "two-thirds": Fraction(2, 3), "three-quarters": Fraction(3, 4)}
# Each rule is a method and its further settings.
RULES = [("most", "caps"), ("motion", "most"), ("stv",), ("stv", "seats"), ("motion", "half"),
         ("most",), ("most", "reserved"), ("most", "caps", "half", "votes", "min_votes"),
         *itertools.product(("most", "points"), ("min_votes", "choices")),
         *itertools.product(["most"], FRACTIONS, ("votes", "ballots", "members")),
         *itertools.product(("points", "schulze", "borda"), ("", "caps", "reserved")),
         ("schulze", "equal"), ("borda", "equal")]
WEIGHTED_RULES = [("most",), ("motion", "most"), ("most", "caps"), ("points", "reserved"),
                  ("most", "half", "members"), ("points", "min_votes")]


def draw_groups(rng, q, are_reserved):
    for option in q["options"]:
        option["group"] = rng.choice(HOUSES + [""])
    q["options"][0]["group"] = HOUSES[0]
    used = sorted({option["group"] for option in q["options"]} - {""})
    q["groups"] = [{"name": name, "min": int(are_reserved and i < q["seats"] - 1),
                    "max": rng.choice((1, 1, 2)) + are_reserved} for i, name in enumerate(used)]
    for group in q["groups"]:
        group["max"] = min(group["max"], q["seats"])


def draw_answer(rng, q):
    size = len(q["options"])
    if q.get("allows_equal"):
        return rng.sample([0, 2] + rng.choices(range(3), k=size - 2), size)
    if "choices" not in q:
        return rng.sample(range(size), rng.randint(1, size - 1))
    marks = list(range(size)) * q.get("points", 1)
    chosen = rng.sample(marks, rng.randint(1, q["choices"] or len(marks)))
    return [chosen.count(option) for option in range(size)]


def draw(rng, method, *extras):
    """Returns a draft's question, and each voter's answer.  An empty answer is blank."""
    if method == "motion":
        return {"kind": "motion", "majority": extras[0]}, [[1, 0], [0, 1]] * (VOTERS // 2)
    has_groups = "caps" in extras or "reserved" in extras
    size = 6 if has_groups and method in ("most", "points") else 4
    q = {"kind": rng.choice(("people", "options")), "method": method,
         "seats": 1 + len(extras) if method == "stv" else rng.randint(1 + has_groups, size - 2),
         "options": [{"name": name} for name in NAMES[:size]]}
    q.update({"most": {"choices": size}, "points": {"points": 2, "choices": 0}}.get(method, {}))
    if has_groups:
        draw_groups(rng, q, "reserved" in extras)
    for i, extra in enumerate(extras):
        if extra in FRACTIONS:
            q.update(majority=extra, majority_of=extras[i + 1])
        elif extra in ("min_votes", "choices"):
            q[extra] = rng.randint(2, 3)
        elif extra == "equal":
            q["allows_equal"] = True
    blanks = int(q.get("majority_of") in ("votes", "ballots"))
    return q, [draw_answer(rng, q) for _ in range(VOTERS - blanks)] + [[]] * blanks


def scores(q, answers, weights):
    """The strength of each option that can win."""
    if q.get("method") in ("schulze", "borda"):
        options = range(len(q["options"]))
        before = [[sum(a[i] > a[j] if q.get("allows_equal") else
                       i in a and j not in a[:a.index(i) + 1] for a in answers) for j in options]
                  for i in options]
        places = place_plainly({"before": before, "withdrawn": [False for _ in options]})
        return {o: -place for o, place in enumerate(places[q["method"]])}
    valid = [(answer, weight) for answer, weight in zip(answers, weights) if answer]
    base = {"votes": sum(weight for _, weight in valid), "ballots": sum(weights[:VOTERS]),
            "members": sum(weights)}[q.get("majority_of", "votes")]
    needed = base // 2 + 1 if q.get("majority") == "half" else \
        math.ceil(base * FRACTIONS.get(q.get("majority"), 0))
    totals = [sum(answer[o] * weight for answer, weight in valid) for o in range(len(answers[0]))]
    return {o: n for o, n in enumerate(totals) if n >= max(needed, q.get("min_votes", 1))}


def allowed(q, standing):
    """Every set of these options that the seats and categories allow."""
    def held(options, group):
        return sum(q["options"][o].get("group") == group["name"] for o in options)

    return [frozenset(winners) for size in range(q.get("seats", 1) + 1)
            for winners in itertools.combinations(standing, size)
            if all(min(g["min"], held(standing, g)) <= held(winners, g) <= g["max"]
                   for g in q.get("groups", []))]


def outcomes(q, score):
    """The strongest allowed sets.  There are several if there is a tie."""
    def strength(winners):
        return sorted((score[o] for o in winners), reverse=True)

    sets = allowed(q, score)
    best = max(map(strength, sets))
    return {winners for winners in sets if strength(winners) == best}


def next_tie(possible, score):
    """The strongest options that win in some outcomes only, and the ways to choose among them."""
    unsure = frozenset.union(*possible) - frozenset.intersection(*possible)
    tied = {o for o in unsure if score[o] == max(score[other] for other in unsure)}
    return sorted(tied), {winners & tied for winners in possible}


def is_tied(q, answers, weights):
    if q.get("method") == "stv":   # nobody has the quota, and two are last
        firsts = sorted(sum(a[0] == o for a in answers) for o in range(len(q["options"])))
        return firsts == [1, 1, 2, 2]
    return q["kind"] == "motion" or len(outcomes(q, scores(q, answers, weights))) > 1


def draw_tied(rng, rule, weights):
    for _ in range(10_000):
        q, answers = draw(rng, *rule)
        if is_tied(q, answers, weights):
            return q, answers
    raise AssertionError(f"no tie was drawn under {rule}")


def houses(votes):
    """Three seats, and at most one for each house of two candidates."""
    return ({"kind": "people", "seats": 3, "choices": 6,
             "options": [{"name": name, "group": HOUSES[i // 2]} for i, name in enumerate(NAMES)],
             "groups": [{"name": name, "min": 0, "max": 1} for name in HOUSES]},
            [[int(voter < n) for n in votes] for voter in range(VOTERS)])
