"""
makers.py: the annual election of a made-up association, with drawn pictures, for the gallery.
"""
import io
import itertools

from PIL import Image, ImageDraw

from testlib.servers.api_cases import people

COLOUR = "#7a2e5d"
BOARD = ("Anika Rowntree", "Bartholomew Quigley", "Chidi Okonedo", "Delphine Marsh",
         "Ewan Tregarthen", "Farida Haddow", "Gareth Pellow")
TRUSTEES = ("Ruth Oakes", "Tom Lindley", "Una Brandt")
MEMBERS = [f"{first} {last}" for last, first in itertools.product(
    "Pike Carter Orme Nair Weber Silva Novak Adeyemi Lund".split(),
    "Harold Mary Sam Priya Jonas Ines Pavel Grace".split())]
BY_LETTER = range(31, 38)
TEXTS = {
    "en": {"title": "Annual election 2027", "organisation": "Wendleford Makers’ Association",
           "message": "Please vote for the board and the treasurer, and on one change to our "
                      "articles.",
           "board": "Board of directors", "treasurer": "Treasurer", "reopen": "Re-open nominations",
           "motion": "Special resolution: amend article 14 (notice of meetings)",
           "statement": "I have been a member for six years, and help to run the open evenings. I "
                        "would like longer opening hours and a second laser cutter.",
           "article": "That article 14 be amended as follows:\na. A general meeting is called on "
                      "at least [deleted: twenty-one] [underlined: fourteen] clear days’ notice.\n"
                      "b. Notice may be given by post [underlined: or by email]."},
    "de": {"title": "Vorstandswahl 2027", "organisation": "Offene Werkstatt Wendelfurt e. V.",
           "message": "Bitte wählen Sie den Vorstand, und stimmen Sie über die Satzung ab.",
           "board": "Vorstand", "treasurer": "Kassenführung", "reopen": "Neu ausschreiben",
           "motion": "Satzungsänderung: § 14 (Einladung zur Mitgliederversammlung)",
           "statement": "Ich bin seit sechs Jahren Mitglied und betreue die offenen Abende. Ich "
                        "wünsche mir längere Öffnungszeiten.",
           "article": "Die Einladungsfrist beträgt [gestrichen: drei] [eingefügt: zwei] Wochen."},
}
# Farida has more first choices than Delphine, who wins on transfers.
RANKINGS = [[0, 2]] * 2 + [[0, 3]] * 4 + [[0, 1]] * 3 + [[0, 5]] + [[2, 0]] * 7 + [[5]] * 6 + \
    [[3, 2]] * 5 + [[1, 3]] * 2 + [[4, 0], [6, 2], [], []]
BALLOTS = [[RANKINGS[i * 5 % 34], [] if i % 11 == 9 else [int(i % 8 == 7)], [int(i % 5 == 4)]]
           for i in range(34)]


def png(image):
    image.reduce(2).save(out := io.BytesIO(), "PNG")
    return out.getvalue()


def logo():
    image = Image.new("RGB", (320, 320), "white")
    draw = ImageDraw.Draw(image)
    draw.regular_polygon((160, 160, 156), 6, 30, COLOUR)
    draw.line([(80, 110), (116, 220), (160, 130), (204, 220), (240, 110)], "white", 24, "curve")
    return png(image)


def portrait(number):
    hue = 47 * number % 360
    skin = ("#e8b996", "#f3d2b8", "#7d4e32", "#c68c62")[number % 4]
    hair = ("#35261e", "#9a9a9a", "#17120f", "#7b4522", "#b8873f")[number % 5]
    image = Image.new("RGB", (512, 512), f"hsl({hue}, 35%, 84%)")
    draw = ImageDraw.Draw(image)
    draw.ellipse((136, 72, 376, 420 if number in (0, 3, 5, 7) else 290), hair)
    draw.ellipse((66, 370, 446, 700), f"hsl({hue}, 35%, 36%)")
    draw.ellipse((214, 290, 298, 410), skin)
    draw.ellipse((162, 124, 350, 350), skin)
    return png(image)


def draft(e, language, has_pictures):
    """Uploads the pictures to the election e, and returns the ballot's part of a draft."""
    texts = TEXTS[language]
    names = [{"name": name, "statement": texts["statement"]}
             for name in (*BOARD, "Imogen Thackray")]
    brand = {}
    if has_pictures:
        brand = {"logo": e.put("/files/logo", logo())["sha256"], "colour": COLOUR}
        for number, option in enumerate(names):
            option["picture"] = e.put("/files/photograph", portrait(number))["sha256"]
    return {**{key: texts[key] for key in ("title", "organisation", "message")}, **brand,
            "language": language, "format": 5, "counting_rules": 7, "list_checks": 2, "questions": [
                people(*names[:-1], text=texts["board"], seats=3, method="meek"),
                people(names[-1], {"name": texts["reopen"], "is_reopen": True},
                       text=texts["treasurer"]),
                {"kind": "motion", "text": texts["motion"], "description": texts["article"],
                 "majority": "three-quarters"}]}


def address(number, domain):
    return f"{MEMBERS[number - 1].lower().replace(' ', '.')}@{domain}"


def member_list(count, domain):
    return ("Member number,Name,Email,Street,Town,Postcode\n" + "".join(
        f"{100 + n},{name},{'' if n in BY_LETTER else address(n, domain)},{n} Canal Side,"
        "Wendleford,WF3 2AB\n" for n, name in enumerate(MEMBERS[:count], 1))).encode()


def as_typed(ballot):
    """What a teller types for this ballot on paper."""
    ranking, *others = ballot
    return ["".join(str(ranking.index(o) + 1 if o in ranking else 0) for o in range(len(BOARD))),
            *(str(chosen[0] + 1) if chosen else "" for chosen in others)]
