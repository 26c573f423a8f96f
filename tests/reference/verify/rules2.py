"""The rules of the chain of format 2 (protocol.md, Appendix A), where they differ from today's."""
from .rounds import Rounds
from .rules import CANCEL, COMPLAIN, DECISION, NOTICE, P_COMPLAIN, P_OPEN, REPORT
from .rules3 import CALLED_OFF, CORRECTION, WITHDRAWAL, State3


class EarlyLists(Rounds):   # a key ceremony without late complaints
    def check_list(self, j, data):
        """formats-evidence.md 2.4: a complaint about a good share is no offence here."""
        self.read_list(j, data)


class State2(State3):
    PHASES = {**State3.PHASES, COMPLAIN: (P_COMPLAIN,)}
    CEREMONY = EarlyLists
    KEYLESS = (NOTICE, CANCEL, REPORT, DECISION)   # their signatures omit the election key
    NOTICES = (CORRECTION, WITHDRAWAL, CALLED_OFF)

    def _next_step(self, silent):
        """A2: forgets who has acted after every step, also the last."""
        super()._next_step(silent)
        self.acted = set()

    def has_steps(self):
        """A2: the state hash includes the ceremony's step only until enrolment."""
        return self.phase <= P_COMPLAIN

    def is_in_time(self):
        """A3: the grace period for ballots starts with the `close` transaction."""
        return self.phase == P_OPEN or self.block.time < self.close_time + self.m.finish_minutes

    def may_end(self):
        """A3: voting cannot end during the grace period."""
        return not self.is_in_time()
