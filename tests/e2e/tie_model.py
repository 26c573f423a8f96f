"""
tie_model.py: random questions with many ties, under each of the console's rules, and their winners
by brute force.  The model tries every set of winners, and shares no method with the product.
"""
import itertools
import math
from fractions import Fraction

from ranked_count import place_plainly

VOTERS = 6
NAMES = ["Łukasz Wójcik", "Siobhán O'Neill", "Nguyễn Văn An", "Amara Okoye", "Björn Åkesson",
         "Zoë Brontë"]
HOUSES = ["Ash", "Birch", "Cedar"]
RULES = [("most", "caps"), ("motion", ""), ("stv", ""), ("most", ""), ("most", "reserved"),
         ("most", "majority"), ("most", "min_votes"),
         *itertools.product(("points", "schulze", "borda"), ("", "caps", "reserved"))]


def draw_groups(rng, q, are_reserved):
    for option in q["options"]:
        option["group"] = rng.choice(HOUSES + [""])
    q["options"][0]["group"] = HOUSES[0]
    used = sorted({option["group"] for option in q["options"]} - {""})
    q["groups"] = [{"name": name, "min": int(are_reserved and i < q["seats"] - 1),
                    "max": rng.choice((1, 1, 2)) + are_reserved} for i, name in enumerate(used)]
    for group in q["groups"]:
        group["max"] = min(group["max"], q["seats"])


def draw(rng, method, extra):
    """Returns a draft's question, and each voter's answer."""
    if method == "motion":
        return {"kind": "motion", "majority": "most"}, [[1, 0], [0, 1]] * (VOTERS // 2)
    is_ranked = method in ("stv", "schulze", "borda")
    size = 4 if is_ranked else 6
    q = {"kind": rng.choice(("people", "options")), "method": method,
         "seats": rng.randint(1 + (extra in ("caps", "reserved")), size - 2),
         "options": [{"name": name} for name in NAMES[:size]]}
    if extra in ("caps", "reserved"):
        draw_groups(rng, q, extra == "reserved")
    elif extra == "majority":
        q.update(majority=rng.choice(("half", "two-thirds", "three-quarters")),
                 majority_of=rng.choice(("votes", "ballots", "members")))
    elif extra == "min_votes":
        q["min_votes"] = rng.randint(2, 4)
    if is_ranked:
        return q, [rng.sample(range(size), rng.randint(1, size - 1)) for _ in range(VOTERS)]
    top = 2 if method == "points" else 1
    q.update({"points": top} if method == "points" else {"choices": size})
    return q, [rng.sample([top] + [rng.randint(0, top) for _ in range(size - 1)], size)
               for _ in range(VOTERS)]


def scores(q, answers):
    """The strength of each option that can win."""
    if q.get("method") in ("schulze", "borda"):
        options = range(len(q["options"]))
        before = [[sum(i in a and j not in a[:a.index(i) + 1] for a in answers) for j in options]
                  for i in options]
        places = place_plainly({"before": before, "withdrawn": [False for _ in options]})
        return {o: -place for o, place in enumerate(places[q["method"]])}
    needed = {"half": VOTERS // 2 + 1, "two-thirds": math.ceil(VOTERS * Fraction(2, 3)),
              "three-quarters": math.ceil(VOTERS * Fraction(3, 4))}.get(q.get("majority"), 1)
    return {o: sum(votes) for o, votes in enumerate(zip(*answers))
            if sum(votes) >= max(needed, q.get("min_votes", 1))}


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
    return {winners for winners in sets if strength(winners) == max(map(strength, sets))}


def next_tie(possible, score):
    """The strongest options that win in some outcomes only, and the ways to choose among them."""
    unsure = frozenset.union(*possible) - frozenset.intersection(*possible)
    tied = {o for o in unsure if score[o] == max(score[other] for other in unsure)}
    return sorted(tied), {winners & tied for winners in possible}


def draw_tied(rng, rule):
    for _ in range(10_000):
        q, answers = draw(rng, *rule)
        if rule[0] == "stv" or len(outcomes(q, scores(q, answers))) > 1:
            return q, answers
    raise AssertionError(f"no tie was drawn under {rule}")


def houses(votes):
    """Three seats, and at most one for each house of two candidates."""
    return ({"kind": "people", "seats": 3, "choices": 6,
             "options": [{"name": name, "group": HOUSES[i // 2]} for i, name in enumerate(NAMES)],
             "groups": [{"name": name, "min": 0, "max": 1} for name in HOUSES]},
            [[int(voter < n) for n in votes] for voter in range(VOTERS)])
