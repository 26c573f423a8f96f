"""
coop.py: a housing co-operative's election, the fixture of the end-to-end tests and the demos.

    e.put("/draft", coop.draft(closes="2027-03-01T18:00"))
    coop.upload_members(e)

Everybody in it is invented.  It has names in four scripts, an apostrophe, an emoji, a couple who
share an email address, members who have none, and a tie for the last seat.
"""
import csv
import io
from typing import NamedTuple

TITLE = "Wend Wharf Co-op’s annual vote 🏡"
ORGANISATION = "Wend Wharf Housing Co-operative"
MESSAGE = "Dear neighbours,\n\nPlease choose the new board & decide on the bylaw. Thank you! 🙏"


class Member(NamedTuple):
    number: str
    name: str
    email: str     # empty for a member who gets a letter
    street: str
    town: str = "Wendmouth"
    postcode: str = "WD4 7QP"


MEMBERS = [Member(str(101 + i), name, box and f"{box}@example.org", f"Flat {flat}, 12 Ropers' Quay")
           for i, (name, box, flat) in enumerate([
               ("Łukasz Wiśniewski", "lukasz.w", "1"),
               ("Nguyễn Thị Hương", "huong.nguyen", "2"),
               ("ليلى الحداد", "layla.haddad", "3"),
               ("王秀英", "xiuying", "4"),
               ("Siobhán O'Neill", "siobhan+coop", "5a"),
               ("Søren Kjær", "soren", "5b"),
               ("Ayşe Yıldız", "ayse.yildiz", "6"),
               ("María José Fernández de la Peña-Whitcombe", "mjf1958", "7"),
               ("Maggie Thornton", "thorntons", "8"),
               ("Bill Thornton", "thorntons", "8"),
               ("Grażyna Żółkiewska", "", "9"),
               ("陈建国", "", "10")])]
BY_EMAIL, COUPLE, BY_LETTER = MEMBERS[:8], MEMBERS[8:10], MEMBERS[10:]
CANDIDATES = [member.name for member in MEMBERS[:7]]

# One ballot for each member: the indexes of the chosen candidates, and of yes (0) or no (1).  The
# first 8, the first 10 and all 12 each elect ELECTED, tie TIED and carry the motion.
BALLOTS = [[board, [motion]] for board, motion in [
    ([0, 1, 2], 0), ([0, 1, 3], 0), ([0, 1, 2], 0), ([0, 1, 3], 1), ([0, 2, 4], 0), ([0, 3, 5], 0),
    ([1], 0), ([0, 6], 1), ([0, 1, 2], 0), ([0, 1, 3], 0), ([1, 4], 1), ([0], 0)]]
ELECTED, TIED = CANDIDATES[:2], CANDIDATES[2:4]

SUBJECTS = ["the roof", "the courtyard garden", "the laundry", "the lift", "the bicycle store",
            "the guest flat", "the heating", "the workshop", "the river wall", "the common room"]
STATEMENT = """\
My name is {name}, and I have lived at Wend Wharf for {years} years. Many of you know me from the \
working group for {0}, where I’ve kept the accounts and chased more contractors than I care to \
remember. I am standing because the next board will take decisions that we must all live with for \
a long time, and I want them to be taken in the open.

If you elect me, I will work for three things:

- a proper survey of {0}, before we spend another £4,500 on temporary repairs;
- fair booking rules for {1}, agreed with the people who actually use it;
- a written answer to every complaint about {2} within ten working days.

Our charges rose by 6% last year. I voted for that rise, and I would do so again, but we explained \
it badly. Several neighbours first heard of it from their bank statements. "It was in the minutes" \
is not good enough when some of us work nights, some have no computer, and some read English as a \
third language. I would put a one-page summary through every door after each meeting.

I cannot promise that nothing will cost more. I can promise to get three quotations for each large \
job, to publish all of them, and to tell you why we chose the one that we did. I have no business \
connection with any of our suppliers, and neither has anybody in my family.

My figures are at https://wendwharf.example.org/board?candidate={years}&year=2027 for anyone to \
check. If you would rather talk, I am in the common room on most Saturday mornings, and the kettle \
is usually on. Whoever you choose, please do vote, and remind your neighbours.

With thanks,
{name}"""
SECTION = """\
§ {number}. Care of {0}

The board shall have {0} inspected at least once in every {months} months, and shall give each \
member the inspector’s report within fourteen days. A member who notices damage shall tell the \
secretary promptly; nobody is charged for a report that was made in good faith.

1. Work that costs less than £{number},500 may be ordered by any two officers together.
2. Other work needs three written quotations and the approval of a general meeting.
3. In an emergency, the chair may order whatever is needed to keep residents safe.

The cost is shared as follows:

- 60% equally among all households;
- 40% by floor area (m²), as recorded in the "Schedule of Flats".

A member who cannot pay at once may ask for instalments, and the board shall not refuse without \
giving its reasons in writing."""
STATEMENTS = [STATEMENT.format(*SUBJECTS[i:], name=name, years=3 + 2 * i)
              for i, name in enumerate(CANDIDATES)]
BYLAW = "\n\n".join([
    "This bylaw replaces all earlier rules on repairs & maintenance. It takes effect on the first "
    "day of the month after its adoption. The old rules, and the schedule of flats, are at "
    "https://wendwharf.example.org/rules/repairs.pdf, and in the office.",
    *(SECTION.format(subject, number=i, months=6 + 2 * i)
      for i, subject in enumerate(SUBJECTS, 1))])

BASIC_FONTS = ["Noto Sans", "Noto Sans Arabic", "Noto Sans Mono"]
ALL_FONTS = [*BASIC_FONTS, "Noto Sans CJK SC", "Noto Color Emoji"]


def font_config(families):
    """The contents of a FONTCONFIG_FILE that hides all other fonts. An empty pattern matches every
    font. Globs on file names hide nothing on Debian 13."""
    kept = "".join(f"<pattern><patelt name='family'><string>{name}</string></patelt></pattern>"
                   for name in families)
    return ("<fontconfig><include>/etc/fonts/fonts.conf</include><selectfont><rejectfont><pattern/>"
            f"</rejectfont><acceptfont>{kept}</acceptfont></selectfont></fontconfig>")


def questions(has_long_texts=False):
    """Without long texts, each text is cut to its first sentence."""
    def text(whole):
        return whole if has_long_texts else whole.split(". ")[0] + "."
    return [{"kind": "people", "text": "Who shall join the board?", "seats": 3,
             "options": [{"name": name, "statement": text(statement)}
                         for name, statement in zip(CANDIDATES, STATEMENTS)]},
            {"kind": "motion", "text": "Shall we adopt the bylaw on repairs?",
             "description": text(BYLAW), "majority": "two-thirds"}]


def draft(has_long_texts=False, **changes):
    """A draft for the API.  The caller adds `closes`."""
    return {"title": TITLE, "organisation": ORGANISATION, "contact": "kim@example.org",
            "language": "en", "zone": "UTC", "message": MESSAGE, "minimum": 5,
            "key": {"holder": "server"}, "questions": questions(has_long_texts),
            **({"format": 5} if has_long_texts else {}), **changes}


def names(count):
    """Up to 120 different names, for larger lists.  The members' own come first."""
    own = [member.name for member in MEMBERS]
    mixed = (f"{own[i].split()[0]} {own[i - step].split()[-1]}"
             for step in range(1, len(own)) for i in range(len(own)))
    return list(dict.fromkeys([*own, *mixed]))[:count]


def member_list(members=MEMBERS):
    """CSV as a spreadsheet program saves it."""
    out = io.StringIO()
    csv.writer(out).writerows([("Number", "Name", "Email", "Street", "Town", "Postcode"), *members])
    return out.getvalue().encode("utf-8-sig")


def upload_members(election):
    """Uploads the list, and confirms that the couple and the members without email are voters."""
    election.put("/files/members", member_list())
    rows = [MEMBERS.index(member) + 2 for member in COUPLE + BY_LETTER]
    return election.put("/findings", {"rows": [{"rows": rows, "choice": "keep"}]})
