"""
intent.py: draws ballots as people write them, and checks that what the organiser meant is counted.

An *entrance* is a function (ballot, folder) that enters a Ballot as an organiser would, answers all
questions truthfully, and returns the definition.  `faults` lets voters express the ballot's wishes
on that definition, counts with the product's code, and compares.  Like a voter, it finds questions
and options by their texts.
"""
import json
import subprocess
from dataclasses import dataclass, field
from fractions import Fraction

from .. import BUILD

LANGUAGES = "en", "de", "es", "fr"
POSTS = {"en": ["Chair", "Secretary", "Treasurer", "Committee", "Auditors"],
         "de": ["Vorsitz", "Schriftführung", "Kasse", "Beirat", "Kassenprüfung"],
         "es": ["Presidencia", "Secretaría", "Tesorería", "Vocales", "Auditoría"],
         "fr": ["Présidence", "Secrétariat", "Trésorerie", "Comité", "Vérification"]}
MOTIONS = {"en": ["Raise the dues", "Sell the boat"], "de": ["Beitrag erhöhen?", "Boot verkaufen?"],
           "es": ["¿Subir la cuota?", "¿Vender el barco?"],
           "fr": ["Augmenter la cotisation ?", "Vendre le bateau ?"]}
ANSWERS = {"en": [("Agree", "Disagree", "No opinion"), ("In favor", "Against", "Abstain"),
                  ("Accept", "Reject", "Neither"), ("Yes", "No", "Abstain")],
           "de": [("Zustimmung", "Ablehnung", "Enthaltung"), ("Ja", "Nein", "Weiß nicht")],
           "es": [("De acuerdo", "En desacuerdo", "Me abstengo"), ("Sí", "No", "Abstención")],
           "fr": [("J’approuve", "Je refuse", "Sans avis"), ("Pour", "Contre", "Abstention")]}
# Each person's spellings.
PEOPLE = [["Ines Varga", "Dr Ines Varga", "VARGA, Ines"], ["Jörg Müller", "Joerg Mueller"],
          ["José Núñez", "Jose Nunez", "J. Núñez"], ["Benjamin Stone", "Ben Stone"],
          ["John Reed (North branch)"], ["John Reed (South branch)"], ["Thomas Martin"],
          ["Martin Thomas"], ["Chloé Roux"], ["王小明", "王 小明"]]
TWIN = "María García"   # the name of a different person in each post
MAJORITIES = {"more than half": Fraction(1, 2), "two thirds": Fraction(2, 3),
              "three quarters": Fraction(3, 4)}
VOTERS, HABITUAL = 10, 6


@dataclass
class Post:
    title: str
    seats: int
    is_ranked: bool
    candidates: dict   # name: person, in the ballot's order
    liked: list        # the names that the voters want, the favourite first

    @property
    def is_unopposed(self):
        return len(self.candidates) <= self.seats


@dataclass
class Motion:
    title: str
    yes: str
    no: str
    abstain: str | None
    answers: list      # in the ballot's order
    majority: str
    abstentions_count: bool
    votes: tuple       # in favour, against and abstaining

    @property
    def is_carried(self):
        share = Fraction(self.votes[0], sum(self.votes[:3 if self.abstentions_count else 2]))
        return share > Fraction(1, 2) and share >= MAJORITIES[self.majority]


@dataclass
class Ballot:
    language: str
    one_post: bool
    needs_vote: bool   # unopposed candidates do
    posts: list = field(default_factory=list)
    motions: list = field(default_factory=list)

    def person(self, title, name):
        return next(p for p in self.posts if p.title == title).candidates[name]

    def wishes(self):
        """The names of each post's winners."""
        winners, taken = {}, set()
        for post in self.posts:
            winners[post.title] = [name for name in post.liked
                                   if post.candidates[name] not in taken][:post.seats]
            taken |= {post.candidates[name] for name in winners[post.title] if self.one_post}
        return winners


def draw_post(rng, title, people, needs_vote):
    seats = rng.choice([1, 1, 1, 2, 3])
    standing = rng.sample(people, min(len(people), rng.choice([0, 1, seats, *3 * [seats + 1], 4])))
    candidates = {rng.choice(PEOPLE[person]): person for person in standing}
    if standing and rng.random() < 0.25:
        candidates[TWIN] = title
    post = Post(title, seats, False, candidates, rng.sample(list(candidates), len(candidates)))
    post.is_ranked = len(candidates) > max(seats, 2) and rng.random() < 0.4
    if post.is_unopposed and needs_vote and rng.random() < 0.6:
        post.liked = post.liked[:-1]
    return post


def draw_motion(rng, title, words):
    yes, no, abstain = *words[:2], words[2] if rng.random() < 0.4 else None
    answers = [word for word in (yes, no, abstain) if word]
    if rng.random() < 0.3:
        rng.shuffle(answers)
    return Motion(title, yes, no, abstain, answers, rng.choice(list(MAJORITIES)),
                  rng.random() < 0.5,
                  rng.choice([(9, 1, 0), (9, 1, 0), (5, 3, 2), (4, 1, 5), (6, 3, 1), (5, 5, 0)]))


def draw(rng):
    ballot = Ballot(rng.choice(LANGUAGES), rng.random() < 0.8, rng.random() < 0.5)
    first = rng.choice([0, 0, 3, 4, 5])
    people, words = list(range(first, first + 5)), rng.choice(ANSWERS[ballot.language])
    ballot.posts = [draw_post(rng, title, people, ballot.needs_vote)
                    for title in POSTS[ballot.language][:rng.randint(2, 5)]]
    ballot.motions = [draw_motion(rng, title, words) for title in MOTIONS[ballot.language]]
    return ballot


# --- voting and counting --------------------------------------------------------------------------

def text(translations):
    return next(iter(translations.values()))


def names_of(contest):
    return [text(option["name"]) for option in contest["options"]]


def post_papers(post, wish, contest):
    """[(voters, names)].  Most vote for their favourites even if those win an earlier post.  Those
    who reject an unopposed candidate say so on any option that is no candidate."""
    names = names_of(contest)
    if post.is_unopposed:
        others = [name for name in names if name not in post.candidates]
        return [(VOTERS, post.liked + others * (len(post.liked) < len(post.candidates)))]
    liked = [name for name in post.liked if name in names]
    return [(HABITUAL, liked), (VOTERS - HABITUAL, wish)]


def count_of(contest, papers, ballots=VOTERS, members=VOTERS):
    """The totals of a contest, for tests/counting/slate.c."""
    names = names_of(contest)
    most = contest.get("max") or contest.get("ranks") or len(names) - 1
    papers = [(voters, [names.index(name) for name in marks if name in names][:most])
              for voters, marks in papers if voters]
    counted = 1 if contest["type"] == "ranked" else most
    return {"roll": [members, members], "ballots": [ballots, ballots],
            "blank": [sum(voters for voters, marks in papers if not marks)],
            "votes": [[sum(voters for voters, marks in papers if i in marks[:counted])
                       for i in range(len(names))]],
            "papers": [[voters, *marks] for voters, marks in papers if marks]}


def winners_of(ballot, definition):
    wishes, papers = ballot.wishes(), {}
    contests = {text(c["title"]): c for c in definition["contests"]}
    for post in ballot.posts:
        if post.title in contests:
            papers[post.title] = post_papers(post, wishes[post.title], contests[post.title])
    for m in ballot.motions:
        papers[m.title] = zip(m.votes, ([m.yes], [m.no], [m.abstain]))
    return elected(definition, [count_of(c, papers[t]) for t, c in contests.items()])


def elected(definition, counts):
    """The names of each question's winners."""
    part = {key: definition[key] for key in ("title", "languages", "contests", "uncontested")
            if key in definition}
    part["units"] = [{"id": "all", "name": definition["title"]}]
    case = {"definition": part, "counts": counts}
    answer = json.loads(subprocess.run([f"{BUILD}/tests/counting/slate"], input=json.dumps(case),
                                       text=True, capture_output=True, check=True).stdout)
    if "refused" in answer:
        raise AssertionError(answer["refused"])
    return {text(c["title"]): [name for name, status in zip(names_of(c), counted["options"])
                               if status.startswith("elected/")]
            for c, counted in zip(definition["contests"] + definition.get("uncontested", []),
                                  answer["steps"][0])}


def faults(ballot, definition):
    """Where the result is not what the organiser meant and the voters wished."""
    winners = winners_of(ballot, definition)
    found = [f"{title}: {winners[title]} instead of {wish}"
             for title, wish in ballot.wishes().items() if set(winners[title]) != set(wish)]
    found += [f"{m.title}: {winners[m.title]} at {m.votes}, with {m.majority}"
              for m in ballot.motions if (m.yes in winners[m.title]) != m.is_carried]
    return found + [f"{found}\n    in {ballot}"] * bool(found)
