"""drawn_drafts.py: an organiser who starts a drawn ballot (counts/intent.py) through the API."""
import json

from testlib import read
from testlib.counts import intent
from testlib.servers.api_cases import draft, member_list, people

MAJORITIES = dict(zip(intent.MAJORITIES, ("half", "two-thirds", "three-quarters")))
# No node runs until they have made their keys.
TRUSTEES = {"holder": "people", "people": [{"name": f"Trustee {x}", "address": f"{x}@example.net"}
                                           for x in "abc"]}


def questions_of(ballot):
    """The API's way to abstain is the blank vote."""
    posts = [people(*p.candidates, text=p.title, seats=p.seats, is_vacant=not p.candidates,
                    method="stv" if p.is_ranked else "most") for p in ballot.posts]
    return posts + [{"kind": "motion", "text": m.title, "yes_text": m.yes, "no_text": m.no,
                     "majority": MAJORITIES[m.majority],
                     "majority_of": "ballots" if m.abstentions_count else "votes"}
                    for m in ballot.motions]


def corrections(ballot, pairs):
    """The answers to the pairs that are asked about, or shown wrongly."""
    for pair in pairs:
        first, second = (ballot.person(ballot.posts[question].title, name)
                         for question, name in zip(pair["questions"], pair["names"]))
        if pair.get("needs_answer") or pair["is_same"] != (first == second):
            yield {"names": pair["names"], "is_same": first == second}


def enter(s, organiser, ballot):
    e = organiser.create()
    e.put("/files/members", member_list(intent.VOTERS))
    slate = {"one_post": ballot.one_post, "same_person": [],
             "unopposed": "vote" if ballot.needs_vote else "elected"}
    sent = draft(s, language=ballot.language, questions=questions_of(ballot), key=TRUSTEES,
                 slate=slate)
    for _ in range(5):
        answers = list(corrections(ballot, e.put("/draft", sent)["plan"]["slate"]["pairs"]))
        slate["same_person"] += answers
        if not answers:
            break
    e.order("start")
    return json.loads(read(e.folder, "private", "definition.json"))
