"""drawn_lists.py: draws member lists, tidy or with rows that only the organiser can decide."""
from dataclasses import dataclass

GIVEN = ["Ines", "Jörg", "José", "Chloé", "Ron", "Marie", "Piet", "Siobhán", "Omar", "Wanda"]
FAMILY = ["Varga", "Müller", "Núñez", "Roux", "Nunn", "Blanc", "Vos", "O'Neill", "Haddad", "Lind"]
HEADINGS = {"en": ["No.", "Name", "Email"], "de": ["Nr.", "Name", "E-Mail"],
            "es": ["Número", "Nombre", "Correo"], "fr": ["Numéro", "Nom", "Courriel"]}
# A further column: its heading, the value of a member who may vote, and a doubtful value.
COLUMNS = {
    "en": [("Dues", "paid", "in arrears"), ("Expires", "2099-12-31", "2019-12-31"),
           ("Status", "Resident", "Moved out"), ("Type", "Full", "Associate")],
    "de": [("Beitrag", "bezahlt", "unbezahlt"), ("Status", "aktiv", "ausgetreten")],
    "es": [("Cuota", "pagada", "impagada"), ("Estado", "activo", "baja")],
    "fr": [("Cotisation", "payée", "impayée"), ("Statut", "actif", "radié")]}


@dataclass
class MemberList:
    text: str
    voters: int
    doubtful: list   # the rows' numbers


def draw(rng, language, is_tidy):
    heading, usual, odd = rng.choice(COLUMNS[language])
    names = rng.sample([f"{given} {family}" for given in GIVEN for family in FAMILY],
                       rng.randint(8, 40))
    first = rng.choice([1, 101, 5000])
    rows = [[str(first + i), name, f"m{i}@example.org", usual] for i, name in enumerate(names)]
    flaw = None if is_tidy else rng.choice(["value", "value", "second address", "both"])
    doubtful = rng.sample(range(1, len(rows)), rng.randint(1, 2)) if flaw in ("value", "both") \
        else []
    for i in doubtful:
        rows[i][3] = odd
    if flaw in ("second address", "both"):
        doubtful.append(len(rows))
        rows.append([str(first + len(rows)), names[0], "other@example.net", usual])
    order, separator = rng.sample(range(4), 4), rng.choice(";,\t")
    text = "".join(separator.join(row[i] for i in order) + "\n"
                   for row in [[*HEADINGS[language], heading], *rows])
    return MemberList(text, len(rows) - len(doubtful), sorted(i + 2 for i in doubtful))
