"""scattered: random units, contests and voters, to test how ballots are grouped."""
import random

from verify.notices import ALL, CALLED_OFF

from ..scenarios import _named
from .base import PARISH, _one_of, with_key


def _scattered(rng):
    """A random definition: one tree of units, with each contest on some ballot styles."""
    units = [_named(f"u{i}", **({"merge_into": f"u{rng.randrange(i)}"} if i else {}))
             for i in range(6)]
    contests = []
    for ident in ("red", "green", "blue"):
        count = rng.choice(("heads", "weight", "both"))
        contests.append(_one_of(ident, ["yes", "no"], count, rng.choice(("withhold", "publish")),
                                **({} if count == "heads" else {"weight_decimals": 0})))
    styles = [{"id": "all", "unit": "u1", "contests": ["red", "green", "blue"]}]
    styles += [{"id": f"s{i}", "unit": f"u{rng.randrange(6)}",
                "contests": [c["id"] for c in contests if rng.random() < 0.6] or ["red"]}
               for i in range(7)]
    return {**PARISH, "title": {"en": "Scattered"}, "dkg_min_minutes": 0, "publish_min": 3,
            "weights_reveal": "accepted", "units": rng.sample(units, 6), "contests": contests,
            "styles": styles}


def scattered(seed):
    rng = random.Random(seed)
    e = with_key(_scattered(rng), seed)
    people = [(f"v{i}", rng.randint(1, 3), rng.choice(e.value["styles"])) for i in range(14)]
    e.block(*e.roll([(name, weight, style["id"]) for name, weight, style in people]))
    e.block(e.open((1, 2)))
    e.block(*(e.vote(name, [x for _ in style["contests"] for x in rng.choice(([1, 0], [0, 1]))])[0]
              for name, _, style in people if rng.random() < 0.8))
    if rng.random() < 0.3:
        e.block(e.notice(CALLED_OFF, rng.randrange(3), ALL, ["It is called off."], (1, 3)))
    e.block(e.close((1, 2)))
    e.block(e.end((1, 2)))
    if e.state.tally.opened:
        e.block(e.share(1), e.share(3))
    e.block(e.result())
    return e
