"""
Every key of the manifest, and the format that introduced it (formats-files.md §2, 2.13;
protocol.md A1, C1).
"""
from .manifest import Contest, Manifest

# The object, the format, the keys that it requires from then on, and those that it allows.
# "marked" and "ranked" are the two kinds of contest, and "contest" stands for both.
# "unopposed" is an option of an uncontested post.
KEYS = (
    ("election", 1, Manifest.KEYS, Manifest.OPTIONAL),
    ("election", 2, ("archive_days", "archive_readers", "card_changes", "engine", "finish_minutes"),
     ("opens", "closes", "officer_deputy", "registrar_deputy")),
    ("election", 4, (), ("closing", "remote")),
    ("election", 5, (), ("description", "organisation", "operator", "voted_list", "announce_by",
                         "members_close")),
    ("election", 7, (), ("logo",)),
    ("election", 8, (), ("uncontested", "if_declined")),
    ("election", 9, (), ("hall", "paper_record", "previous")),
    ("election", 10, (), ("run_off", "run_off_changes")),
    # These are in the order of the reasons' codes (protocol.md 7.24).
    ("card_changes", 2, ("lost", "proxy_given", "proxy_withdrawn"), ()),
    ("card_changes", 4, (), ("added",)),
    ("card_changes", 5, (), ("paper", "removed")),
    ("marked", 1, Contest.KEYS, ()),
    ("marked", 2, ("count", "too_small"), ("weight_decimals", "weight_name")),
    ("marked", 3, ("order",), ("needed", "needed_of", "seats", "tie", "quorum")),
    ("ranked", 3, ("count", "id", "options", "order", "ranks", "rule", "seats", "title",
                   "too_small", "type"), ("equal",)),
    ("ranked", 5, (), ("quorum",)),
    ("ranked", 7, (), ("no_further_places",)),
    ("contest", 4, (), ("categories", "budget", "min_votes", "apportion", "description", "link")),
    ("contest", 5, (), ("quorum_weight",)),
    ("contest", 6, (), ("reopen",)),
    ("option", 1, ("id", "name"), ()),
    ("option", 3, (), ("spare",)),
    ("option", 4, (), ("cost", "size", "description", "link")),
    ("option", 7, (), ("picture",)),
    ("option", 8, (), ("person",)),
    ("uncontested", 8, ("id", "title", "seats", "options"), ("before", "description", "link")),
    ("unopposed", 8, ("id", "name"), ("person", "description", "link")),
    ("hall", 9, ("officials",), ()),
    ("previous", 9, ("number", "first", "before", "draft"), ("run_off",)),
    ("run_off", 9, ("vote", "posts"), ()),
)


def keys_of(number: int, *objects: str) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """The required and the optional keys of these objects in this format."""
    rows = [row for row in KEYS if row[0] in objects and row[1] <= number]
    return sum((row[2] for row in rows), ()), sum((row[3] for row in rows), ())
