"""Mutants of polls that close and end without signatures (protocol.md 7.18, 7.19)."""
from verify.rules import CLOSE, CLOSING, END, OPEN

from ..elections.gateways import CLOSES, FINISH
from .definition import _manifest
from .manifest_settings import _without
from .registry import mutants


def _at(kind, minute):
    """The block with this transaction has another time."""
    def change(c):
        c.place(kind)[0].time = minute
    return change


mutants("outage", "manifest", {
    "automatic_closing_without_a_closing_time": _without("closes"),
    "an_unknown_way_of_closing": _manifest(closing="manual"),
})
mutants("online", "phases", {
    "an_automatic_close_with_signatures": lambda c: c.put(CLOSE, 0, c.e.opened.close((1, 2))),
    "an_automatic_close_a_minute_early": _at(CLOSE, CLOSES - 1),
    "an_automatic_close_that_ignores_an_extension":
        lambda c: c.block_after(OPEN, 0, c.e.opened.extend(CLOSES + 1, (1, 2))),
    "an_extension_after_the_automatic_close":
        lambda c: c.block_after(CLOSE, 0, c.e.closed.extend(CLOSES + 1, (1, 2))),
    "an_automatic_close_of_another_block":
        lambda c: c.put(CLOSE, 0, c.e.opened.close((), bytes(32))),
    "an_automatic_end_of_another_block":
        lambda c: c.put(END, 0, c.e.closed.end((), bytes(32), kiosks=[])),
    "an_automatic_end_a_minute_early": _at(END, CLOSES + FINISH - 1),
    "an_automatic_end_with_signatures":
        lambda c: c.put(END, 0, c.e.closed.end((1, 2), kiosks=[])),
    "an_automatic_end_while_the_gateway_has_not_reported": lambda c: c.drop(CLOSING, 0),
})
mutants("outage", "phases", {
    "an_unsigned_end_that_gives_up_on_the_gateway": lambda c: c.put(END, 0, c.e.closed.end(())),
    "an_end_that_gives_up_on_the_gateway_too_early": _at(END, CLOSES + FINISH - 1),
})
