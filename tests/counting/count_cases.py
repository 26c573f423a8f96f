"""
Draws ranked elections with ties, withdrawals, caps, re-open nominations and vacant seats, and
compares the whole trace and outcome of the three verifiers' counters under every rule.
"""
import json
from collections import Counter

from testlib import ROOT, read_text, report
from testlib.counts.ranked_count import RULES, ZEROS, count_all, stv_case
from verify import outcome
from verify.count import caps

CAUSES = ("too-few-candidates", "reopen", "cap", "too-few-votes")
FEATURES = (*RULES, "withdrawn", "tied", "lot", "passed over", "several eliminated", "set aside",
            "recount", "second recount", "no further places",
            *(f"vacant: {cause}" for cause in CAUSES))


def draw(r, rule, number=6):
    options = r.choice((2, 3, 4, 5, 6, 8)) if r.random() < 0.99 else r.randint(9, 40)
    most = r.choice((1, 2, 5, 30, 8000))
    papers = [[r.randint(1, most), *r.sample(range(options), r.randint(0, options))]
              for _ in range(r.randint(0, 3 * options))]
    seats = min(40, r.randint(1, options + 2 if r.random() < 0.2 else options - 1))
    case = stv_case(papers, options, seats, rule=rule, contest=r.randint(0, 3), format=number)
    if number >= 7 and RULES[rule].ENCODING == "rankings" and r.random() < 0.15:
        case.update(reopen=r.randrange(options), no_further_places=True)
    elif r.random() < 0.4 and (seats == 1 or not hasattr(RULES[rule], "REOPENS_ONE_SEAT")):
        case["reopen"] = r.randrange(options)
    candidates = [o for o in range(options) if o != case.get("reopen")]
    case["withdrawn"] = [o in candidates and r.random() < 0.08 for o in range(options)]
    if r.random() < 0.5 and "no_further_places" not in case:
        case["categories"] = [
            {"options": sorted(r.sample(candidates, r.randint(1, len(candidates)))), "min": 0,
             "max": r.randint(0, min(seats, 2))} for _ in range(r.randint(1, 3))]
        if options > 4 and seats > 2 and r.random() < 0.6:   # parties need several recounts
            size = r.choice((2, 3, 3))
            case["seats"] = r.choice((3, seats))
            case["categories"] = [{"options": candidates[i:i + size], "min": 0, "max": 1}
                                  for i in range(0, len(candidates), size)]
            for paper in papers:
                paper[1:] = range(options) if r.random() < 0.8 else paper[1:]
    if RULES[rule].ENCODING == "pairs":
        if r.random() < 0.4:   # for ties
            papers[:] = [[1, *order[:2]] for _, *order in papers[:2]]
        case["before"] = [[0] * options for _ in range(options)]
        for many, *order in papers:
            for at, i in enumerate(order, 1):
                for j in set(range(options)).difference(order[:at]):
                    case["before"][i][j] += many
    return case


def in_python(case):
    rule, options, stages = RULES[case["rule"]], range(len(case["withdrawn"])), []
    more = {}
    gone = {o for o in options if case["withdrawn"][o]}
    if rule.ENCODING == "pairs":
        place = rule.count(case["before"], set(options) - gone)
        if case.get("format", 6) >= 10 and "reopen" in case:
            d, reopen = case["before"], case["reopen"]
            case = {**case, "beating": [o for o in options if d[o][reopen] > d[reopen][o]]}
        answer = outcome.from_places(case, [place.get(o, 0) for o in options]) \
            if any(map(any, case["before"])) else outcome.without_ballots(case, case["withdrawn"])
    else:
        papers = Counter()
        for many, *order in case["papers"]:
            papers[tuple(order)] += many
        count = caps.count(rule, papers, len(options), case, gone, (ZEROS, ZEROS, case["contest"]))
        for x in count.earlier:
            more.setdefault("earlier", []).append({
                "places": [0 if o in gone else 1 + x["order"].index(o) for o in options],
                "stages": x["stages"], **{key: sorted(x[key]) for key in ("kept", "passed_over")}})
        place = {o: n for n, o in enumerate(count.order(), 1)}
        answer, stages = outcome.from_rounds(case, count), count.stages
    vacant = outcome.vacancies(case, answer)
    return {"places": [place.get(o, 0) for o in options], "reasons": answer["reasons"],
            "vacant": [vacant.get(cause, 0) for cause in CAUSES], "stages": stages, **more}


def features_of(case, answer):
    yield case["rule"]
    yield from ("recount", "second recount")[:len(answer.get("earlier", ()))]
    yield "no_further_places" in case and answer["vacant"][1] and "no further places"
    yield from ("passed over" if r.startswith("cap") else r for r in answer["reasons"])
    yield from (f"vacant: {cause}" for cause, n in zip(CAUSES, answer["vacant"]) if n)
    for s in answer["stages"]:
        yield from (s["lot"] and "lot", s["set_aside"] and "set aside",
                    len(s["eliminated"]) > 1 and "several eliminated")


def check_meek_limit():
    """Three winners pass a tiny surplus among themselves, and two others tie for the last seat."""
    papers = [[10001, 0, 1, 2], [10001, 1, 2, 0], [10001, 2, 0, 1], [10000, 3], [10000, 4]]
    cases = [stv_case(papers, 5, 4, rule="meek", format=number) for number in (6, 7)]
    answers = count_all(cases, in_python)
    for who, [answer, newer] in answers.items():
        stages = answer["stages"]
        report(f"{who}_eliminates_after_500_updates_in_a_row",
               [len(s["eliminated"]) for s in stages] != [0] * 501 + [1] or
               stages[499]["keep"] == stages[500]["keep"] or [answer, newer] != answers["C"])


def check_vectors():
    cases = json.loads(read_text(f"{ROOT}/tests/vectors/count.json"))
    results = [case.pop("result") for case in cases]
    for who, answers in count_all(cases, in_python).items():
        report(f"{who}_gives_every_round_of_{len(cases)}_vectors",
               [case["name"] for case, a, b in zip(cases, answers, results, strict=True) if a != b])


def check_rules(r, count, formats=(6, 7, 8, 10, 10)):
    names = [name for name in RULES for _ in range(1 if RULES[name].ENCODING == "pairs" else 4)]
    cases = [draw(r, names[i % len(names)], r.choice(formats)) for i in range(count)]
    answers = count_all(cases, in_python)
    for who in ("Python", "TypeScript"):
        wrong = [json.dumps(x, sort_keys=True)
                 for x in zip(cases, answers[who], answers["C"], strict=True) if x[1] != x[2]]
        report(f"{who}_agrees_with_C_on_{count}_elections_under_every_rule",
               wrong and [f"{len(wrong)} differ", min(wrong, key=len)])
    seen = Counter(name for x in zip(cases, answers["C"]) for name in set(features_of(*x)))
    print("elections with:", ", ".join(f"{name} {seen[name]}" for name in FEATURES))
    report("the_elections_cover_every_feature", [name for name in FEATURES if not seen[name]])
