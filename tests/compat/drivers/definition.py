"""
definition.py: the two elections of tests/compat and their configuration files. One uses every
setting of the first release, and the other is compatible with Belenios.
"""
NODES, THRESHOLD = 4, 3


def texts(en, de):
    return {"en": en, "de": de}


def options(*names):
    return [{"id": en.lower(), "name": texts(en, de)} for en, de in names]


CONTESTS = [
    {"id": "mayor", "type": "choose", "min": 1, "max": 1, "blank": True,
     "title": texts("Mayor", "Bürgermeisterin"),
     "options": options(("Ada", "Ada"), ("Alan", "Alan"), ("Emmy", "Emmy"))},
    {"id": "parks", "type": "choose", "max": 2, "title": texts("Parks", "Parks"),
     "options": options(("North", "Nord"), ("South", "Süd"), ("West", "West"))},
    {"id": "budget", "type": "score", "each_max": 3, "max": 5, "blank": True,
     "title": texts("Budget", "Haushalt"),
     "options": options(("School", "Schule"), ("Road", "Straße"), ("Pool", "Bad"))},
]
STYLES = {"town": ["mayor", "budget"], "village": ["mayor", "parks"], "hamlet": ["mayor", "parks"]}

KALPIS = {
    "title": texts("A town votes", "Eine Stadt wählt"), "languages": ["en", "de"],
    "suite": "ristretto255", "threshold": THRESHOLD,
    "trustees": [f"t{i}.card" for i in range(1, NODES + 1)],
    "registrar": "registrar.card", "officer": "officer.card", "rehearsal": True, "revote": "last",
    "weights_reveal": "accepted", "publish_min": 2, "tests_per_kiosk": 20, "dkg_min_minutes": 0,
    "batch_min": 1, "batch_wait_ms": 50,
    "units": [{"id": "town", "name": texts("Town", "Stadt")},
              {"id": "village", "name": texts("Village", "Dorf"), "merge_into": "town"},
              {"id": "hamlet", "name": texts("Hamlet", "Weiler"), "merge_into": "village"}],
    "styles": [{"id": style, "unit": style, "contests": contests}
               for style, contests in STYLES.items()],
    "contests": CONTESTS,
}
# Belenios allows only one unit, one ballot style, and contests of the type "choose".
BELENIOS = {
    **KALPIS, "suite": "belenios-2048", "publish_min": 1,
    "belenios": {"administrator": "Clerk", "credential_authority": "Registrar"},
    "units": KALPIS["units"][:1], "contests": CONTESTS[:2],
    "styles": [{"id": "town", "unit": "town", "contests": ["mayor", "parks"]}],
}
# The stored elections, each with its loopback subnet (town.py).
ELECTIONS = {"kalpis": (KALPIS, 1), "belenios": (BELENIOS, 3)}
# The ballot style and weight of voters 1, 2, and so on.
VOTERS = [("town", 1), ("town", 2), ("town", 1), ("town", 1), ("village", 1), ("village", 3),
          ("town", 1), ("town", 1), ("village", 1), ("village", 1), ("hamlet", 1)]

NODE = """[node]
key = node.key
passphrase_file = ../pass
genesis = ../genesis.kalpis
data = data
[net]
bind = {host}
delta_ms = 100
"""
# A file in node.d replaces delta_ms.
NODE_ALL_KEYS = """; Every key there is.
[node]
key = node.key
passphrase_file = ../pass
genesis = ../genesis.kalpis
data = data
memory = node.key.elections

[net]
bind = {host}
delta_ms = 5000
read_rate = 60
read_rate_all = 600
kiosk_connections = 16
read_connections = 16

[log]
level = debug
"""
KIOSK = """# Every key there is.
[kiosk]
number = 7
manifest = ../manifest.json
fingerprint = {fingerprint}
key = kiosk.key
passphrase_file = ../pass
spool = spool
receipts = receipts
slips = slips
language = de
idle_s = 200
warn_s = 30
"""


def contests_of(definition, style):
    ids = next(s["contests"] for s in definition["styles"] if s["id"] == style)
    return [c for c in definition["contests"] if c["id"] in ids]


def marks(contests, vote):
    """What a voter types at the kiosk, from the first contest to the command `lock`."""
    for contest in contests:
        points = [(number, vote[contest["id"]].get(option["id"], 0))
                  for number, option in enumerate(contest["options"], 1)]
        words = [f"{number}={n}" if contest["type"] == "score" else str(number)
                 for number, n in points if n]
        yield "blank" if vote[contest["id"]].get("blank") else " ".join(words) or "none"
        yield "next"
    yield "lock"
