"""What signatures cover, and the signatures of officials (protocol.md 5.1, 5.5)."""
from .errors import require
from .reports import read_flag
from .rules import (ADVANCE, CANCEL, COMMIT, COMPLAIN, DEAL, DECISION, DEVICE, NEXT_VOTE, NOTICE,
                    REPORT, ROLL, ROLL_CHANGE, STATEMENT, State)

WITHOUT_Y = (NOTICE, CANCEL, REPORT, DECISION, STATEMENT, NEXT_VOTE)


class Signers(State):
    def y_in(self, kind):
        """5.1: the election key Y, as far as this transaction's signature covers it."""
        is_early = self.m.format > 2 and kind in (COMPLAIN, ROLL, ROLL_CHANGE, DEVICE)
        return b"" if is_early or kind in WITHOUT_Y else self.y

    def context(self, kind):
        """5.1: the context that a signature on this kind of transaction covers."""
        return self.ceremony.stepped if kind in (COMMIT, DEAL, COMPLAIN, ADVANCE) else \
            super().context(kind)

    def _sign_result(self, r):
        """8.6: the result is unsigned since format 2."""

    def _official(self, r, kind, role, body):
        """5.5, 7.4: checks the signature of an official or their deputy."""
        deputy = read_flag(r)
        require(not deputy or role in self.m.deputies, f"there is no deputy of the {role}")
        card = self.m.deputies[role] if deputy else getattr(self.m, role)
        self._signed(card.signing_key, r.raw(64), kind, body)

    def _by_both(self, r, kind):
        body = r.data[:r.at]
        self._official(r, kind, "registrar", body)
        self._official(r, kind, "officer", body)

    def _by_officer_and_trustees(self, r, kind):
        body = r.data[:r.at]
        self._official(r, kind, "officer", body)
        require(len(self._signers(r, kind, body)) >= self.m.t, "too few trustees signed")
