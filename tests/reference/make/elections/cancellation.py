"""
Elections that are cancelled: moot during voting, annex during enrolment with confirmations missing,
and unmade during the ceremony's complaint step.
"""
from verify.hashing import h
from verify.notices import ALL
from verify.reports import TRUSTEE

from .base import PARISH, begin, with_key
from .ceremonies import HALL
from .polling_day import ANNULLED, OFFICE


def _bilingual(value):
    """Each text in a second language too."""
    if isinstance(value, dict):
        return {**value, "fr": value["en"]} if set(value) == {"en"} else \
            {k: _bilingual(v) for k, v in value.items()}
    return [_bilingual(v) for v in value] if isinstance(value, list) else value


MOOT = {**_bilingual(PARISH), "title": {"en": "Moot", "fr": "Assemblée"}, "languages": ["en", "fr"]}


def moot(seed):
    e = with_key(MOOT, seed)
    e.block(*e.roll([("una", 1, "all"), ("vic", 1, "all")]), e.device(0))
    e.block(e.open((1, 2)))
    e.block(e.vote("una", [1, 0])[0])
    e.block(e.cancel(["The hall has burnt down.", "La salle a brûlé."], (1, 3),
                     h("body", b"the next one")))
    e.block(e.decision(ANNULLED, ALL, ALL, ["It is void.", "C'est nul."], (2, 3)),
            e.tell(OFFICE, (TRUSTEE, 1), 0, "Il était là."))
    return e


def annex(seed):
    e = begin({**HALL, "title": {"en": "Annex"}}, seed, trustees=3)
    e.block(*e.commits((1, 2, 3)))
    e.block(*e.deals((1, 2, 3)))
    e.block(e.complain(1), e.complain(2))
    e.block(e.advance((1, 2)), minutes=5)
    e.block(*e.roll([("una", 1, "all")]))
    e.block(e.cancel(["The annex has burnt down."], (1, 3)))
    e.block(e.tell(OFFICE, None, 0, "It was insured."))
    return e


def unmade(seed):
    e = begin({**PARISH, "title": {"en": "Unmade"}}, seed, trustees=3)
    e.block(*e.commits((1, 2, 3), {1: [7, 7]}))            # two equal coefficient commitments
    e.block(*e.deals((1, 2, 3)))
    e.block(e.complain(2))
    e.block(e.cancel(["There is another day."], (1, 3)))
    return e
