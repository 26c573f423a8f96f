"""Contests with each outcome rule, as a definition has them, and elections made of them."""
import json
import subprocess

from testlib import BUILD


def named(ident, name, **more):
    return {"id": ident, "name": {"en": name}, **more}


def contest(ident, title, options, **more):
    return {"id": ident, "type": "choose", "title": {"en": title}, "options": options, **more}


PEOPLE = [named("ada", "Ada Lovelace"), named("alan", "Alan Turing"), named("emmy", "Emmy Noether"),
          named("kurt", "Kurt Gödel"), named("grace", "Grace Hopper")]
ACME = named("acme", "Acme", options=["ada", "alan"], max=1)

CONTESTS = {c["id"]: c for c in (
    contest("board", "Board", PEOPLE, max=3, seats=3,
            categories=[ACME, named("students", "Students", options=["grace"], min=1)]),
    contest("budget", "Projects", [
        named("park", "Riverside playground", cost=60000, link="https://example.org/park",
              description={"en": "Swings & <benches>"}),
        named("lane", "Cycle lane", cost=55000), named("trees", "Street trees", cost=12500),
        named("mural", "Mural", cost=3000)],
        max=3, min_votes=3, budget={"amount": 100000, "unit": {"en": "EUR"}}),
    contest("lists", "Council", [named("red", "Red"), named("green", "Green", size=4),
                                 named("blue", "Blue"), named("grey", "Grey")],
            max=1, seats=7, apportion={"method": "sainte-lague", "threshold": 100}),
    contest("panachage", "Parliament", PEOPLE, type="score", each_max=2, max=3, seats=4,
            apportion={"method": "dhondt", "lists": [
                named("campus", "Green Campus", options=["ada", "alan", "emmy"]),
                named("free", "Independents", options=["kurt"]),
                named("new", "Newcomers", options=["grace"])]}),
    contest("steering", "Steering committee", PEOPLE[:3], type="ranked", rule="schulze", seats=2,
            categories=[ACME]),
    contest("stv", "Senate", [named(f"n{i}", f"Name {i}") for i in range(1, 15)], type="ranked",
            rule="stv", seats=2),
)}
REOPEN = named("ron", "Re-open nominations")
FORMAT6 = {
    "meek": {**CONTESTS["stv"], "id": "meek", "rule": "meek",
             "categories": [named("acme", "Acme", options=["n1", "n2"], max=1)]},
    "union": {**CONTESTS["stv"], "id": "union", "seats": 3, "reopen": "ron",
              "options": [*CONTESTS["stv"]["options"][:13], REOPEN]},
    "few": contest("few", "Auditors", [*PEOPLE[:2], REOPEN], max=2, seats=4, reopen="ron"),
}


def definition(contests, **more):
    return {"format": 4, "title": {"en": "Town"}, "languages": ["en"], "rehearsal": True,
            "finish_minutes": 0, "publish_min": 3, "threshold": 3,
            "trustees": [f"t{i}.card" for i in range(1, 5)], "registrar": "registrar.card",
            "officer": "officer.card", "units": [named("all", "All")],
            "styles": [{"id": "a", "unit": "all", "contests": [c["id"] for c in contests]}],
            "contests": list(contests), **more}


def elect(command, values, *more):
    """The lines that tests/e2e/elect.c prints for these values."""
    text = "".join(json.dumps(v, sort_keys=True, ensure_ascii=False, separators=(",", ":")) + "\n"
                   for v in values)
    return subprocess.run([f"{BUILD}/tests/e2e/elect", command, *more], input=text, check=True,
                          stdout=subprocess.PIPE, encoding="utf-8").stdout.splitlines()
