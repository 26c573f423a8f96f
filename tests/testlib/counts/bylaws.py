"""
bylaws.py: draws single questions whose rules are worded as bylaws word them, with votes just below
and just at the threshold.  The expected winners are computed here, from what the words mean.
"""
import math
from dataclasses import dataclass
from fractions import Fraction

from . import intent

MEMBERS, BALLOTS, ABSTAINING = 72, 66, 6   # so that 60 votes are cast
SHARES = {
    Fraction(1, 2): ("half", "die Hälfte", "la mitad", "la moitié"),
    Fraction(3, 5): ("three-fifths", "drei Fünftel", "tres quintas partes", "trois cinquièmes"),
    Fraction(2, 3): ("two thirds", "zwei Drittel", "dos tercios", "deux tiers"),
    Fraction(3, 4): ("three quarters", "drei Viertel", "tres cuartos", "trois quarts"),
    Fraction(4, 5): ("four fifths", "vier Fünftel", "cuatro quintos", "quatre cinquièmes")}
MORE_THAN = ("more than", "mehr als", "más de", "plus de")
AT_LEAST = ("not less than", "mindestens", "al menos", "au moins")
MAJORITY = ("a {} majority", "{}-Mehrheit", "mayoría de {}", "majorité des {}")
BASES = {
    "votes": [("of the votes cast", "der abgegebenen Stimmen", "de los votos emitidos",
               "des suffrages exprimés"),
              ("excluding abstentions", "ohne Enthaltungen", "sin contar las abstenciones",
               "hors abstentions")],
    "ballots": [("of all ballots", "aller Stimmzettel", "de todas las papeletas",
                 "de tous les bulletins"),
                ("including abstentions", "einschließlich Enthaltungen",
                 "incluidas las abstenciones", "abstentions comprises")],
    "roll": [("of all members", "aller Mitglieder", "de todos los socios", "de tous les membres"),
             ("of the entire membership", "der Stimmberechtigten", "del censo", "des inscrits")]}
REMARKS = ("(see bylaw 7)", "(§ 12 Abs. 3 der Satzung)", "(según el artículo 7)", "[voir art. 7]")
ABSTAIN = [("Abstain", "Enthaltung", "Abstención", "Abstention"),
           ("I abstain", "Stimmenthaltung", "Voto en blanco", "Je m’abstiens")]
NONE = [("None of the above", "Keiner der Genannten", "Ninguno de ellos", "Aucun des deux"),
        ("Re-open nominations", "Niemand", "Nadie", "Rouvrir les candidatures")]
YES_NO = (("Yes", "No"), ("Ja", "Nein"), ("Sí", "No"), ("Pour", "Contre"))
FAVOURITE, OTHER = "Ada Brook", "Ben Stone"


@dataclass
class Question:
    language: str
    title: str
    is_motion: bool
    names: list              # the favourite, or the answer in favour, is the first
    abstain: str | None      # one of the names
    none: str | None         # one of the names, which leaves the seat vacant if it wins
    share: Fraction | None   # None: most votes
    is_more_than: bool
    base: str
    wording: str             # of the three fields above

    def elections(self):
        """[(papers, whether the favourite wins)], where papers is [(voters, names)]."""
        first, second = self.names[:2]
        cast, abstaining = BALLOTS - ABSTAINING, (ABSTAINING, [self.abstain])
        if self.share is None:
            rejected = [([(20, [first]), (10, [second]), (30, [self.none]), abstaining], False)]
            return [([(20, [first]), (10, [second]), (BALLOTS - 30, [self.abstain])], True),
                    *rejected * bool(self.none)]
        part = self.share * {"votes": cast, "ballots": BALLOTS, "roll": MEMBERS}[self.base]
        needed = math.floor(part) + 1 if self.is_more_than else math.ceil(part)
        return [([(votes, [first]), (cast - votes, [second]), abstaining], votes >= needed)
                for votes in (needed - 1, needed)]


def draw_wording(rng, language, share, is_more_than, base):
    digits = f"{share.numerator}/{share.denominator}"
    percent = "66 2/3" if share.denominator == 3 else str(100 * share)
    words = SHARES[share][language]
    amount = rng.choice([words, words, digits, digits, f"{percent}%", f"{percent} %",
                         f"{words} ({digits})"])
    text = rng.choice([f"{MORE_THAN[language]} {amount}", f">{amount}"] if is_more_than else
                      [amount, amount, f"{AT_LEAST[language]} {amount}", f"≥ {amount}",
                       MAJORITY[language].format(digits)])
    if base != "votes" or rng.random() < 0.5:
        text += rng.choice([" {}", ", {}", " ({})", " ({})"]).format(
            rng.choice(BASES[base])[language])
    return f"{text} {REMARKS[language]}" if rng.random() < 0.2 else text


def draw(rng):
    language, is_motion = rng.randrange(4), rng.random() < 0.5
    tag = intent.LANGUAGES[language]
    share = rng.choice(list(SHARES)) if is_motion or rng.random() < 0.5 else None
    is_more_than, base = share == Fraction(1, 2) or rng.random() < 0.3, rng.choice(list(BASES))
    abstain = rng.choice(ABSTAIN)[language] if rng.random() < 0.7 else None
    none = rng.choice(NONE)[language] if share is None and rng.random() < 0.5 else None
    names = [*(YES_NO[language] if is_motion else (FAVOURITE, OTHER)), abstain, none]
    title = rng.choice((intent.MOTIONS if is_motion else intent.POSTS)[tag])
    return Question(tag, title, is_motion,
                    [name for name in names if name], abstain, none, share, is_more_than,
                    base if share else "votes",
                    draw_wording(rng, language, share, is_more_than, base) if share else "")


def faults(q, definition):
    """Where the count, by the product's code, is not what the bylaws say."""
    found = []
    for papers, wins in q.elections():
        totals = intent.count_of(definition["contests"][0], papers, BALLOTS, MEMBERS)
        winners, = intent.elected(definition, [totals]).values()
        if q.is_motion:
            winners = [name for name in winners if name == q.names[0]]
        if winners != q.names[:wins]:
            found.append(f'{q.title}, "{q.wording}": {winners or "nobody"} won at {papers}')
    return found
