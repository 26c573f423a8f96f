"""
Everything an observer checks, from the archive and the fingerprint alone (protocol.md §10).

Audit.run() reads the file once from its beginning and stops at the first thing that is wrong.
"""
from collections import Counter

from . import (ed25519, format1, formats, group, incident_reports, notices, poster, reports, rules,
               winners)
from .chain import (ATTACHMENT, BLOCK, CERTIFICATE, COSIGNATURE, FINALIZE, MAGIC, NOTARIZE, NULLIFY,
                    REPORT_TEXT, SIGNATURES, Block, Certificate, Cosignature, Transaction, records)
from .errors import Missing, Refused, require
from .groups import PUBLISHED, WITHHELD
from .hashing import Tree
from .state import LaterState

CHECKS = ("manifest", "fingerprint", "constitution", "blocks", "ceremony", "roll", "phases",
          "ballots", "tests", "closings", "reports", "shares", "result", "log", "certificates",
          "cosignatures", "complete")
CHECK_OF = {rules.GENESIS: "blocks", rules.COMMIT: "ceremony", rules.DEAL: "ceremony",
            rules.COMPLAIN: "ceremony", rules.CONFIRM: "ceremony", rules.ADVANCE: "phases",
            rules.ROLL: "roll", rules.DEVICE: "roll", rules.OPEN: "phases", rules.CLOSE: "phases",
            rules.END: "phases", rules.BALLOT: "ballots", rules.TEST: "tests",
            rules.CLOSING: "closings", rules.SHARE: "shares", rules.RESULT: "result",
            **dict.fromkeys((*rules.REPORTS, rules.REPORT, rules.STATEMENT), "reports"),
            **dict.fromkeys((rules.MIXERS, rules.MIX), "shares"),
            **dict.fromkeys((rules.ROLL_CHANGE, rules.CARD_CHANGE), "roll"),
            **dict.fromkeys((rules.EXTEND, rules.NOTICE, rules.CANCEL, rules.DECISION,
                             rules.NEXT_VOTE), "phases")}
FATES = ("published", "withheld", "called off")
STATES = {**dict.fromkeys(formats.FORMATS, LaterState), 1: format1.State1}


class Audit:
    """
    verdict: "yes", "no" or "cannot tell"; check and reason: what is wrong or missing, and where;
    counts: how many things each check has looked at.
    """

    def __init__(self, data, fingerprint=None, gamma=0):
        self.data = data
        self.gamma = gamma                     # how many nodes must vouch for end and for result
        self.fingerprint = fingerprint
        self.check, self.where = "complete", ""
        self.verdict, self.reason = None, None
        self.counts = dict.fromkeys(CHECKS, 0)
        self.missing = {}                      # check: what it lacks
        self.m = self.state = None
        self.constituted = False
        self.final = None                      # the height that is final
        self.last = (0, 0)                     # view and type of the certificate before
        self.vouched = (0, 0)                  # head and node of the cosignature before
        self.words = {1: 0, 2: 0}              # how many nodes vouch for end and for result
        self.traces = {}                       # winners.py: each count in rounds
        self.slate = None                      # winners.py: the posts after all decisions
        self.doubtful_run_offs = set()         # run_offs.py: the posts whose run-offs are in doubt
        self.uncounted_run_offs = set()        # and those whose run-offs await a hand count
        self.heads = {}                        # size and root of the log after end and result

    def run(self):
        try:
            self._read()
            self._conclude()
        except Refused as e:
            self.verdict, self.reason = "no", str(e)
            return self
        except Missing as e:
            self.missing = dict.fromkeys(CHECKS, "not looked at")
            self.missing[self.check] = str(e)
            if self.check == "fingerprint":    # hall.md 5.5: the manifest is valid
                del self.missing["manifest"]
        self.verdict, self.where = ("cannot tell" if self.missing else "yes"), ""
        for check in CHECKS:
            if check in self.missing:
                self.check, self.reason = check, self.missing[check]
                break
        return self

    def _at(self, check, where=""):
        self.check, self.where = check, where

    # protocol.md 10.1
    def _read(self):
        self._at("manifest")
        if not MAGIC.startswith(self.data[:len(MAGIC)]):
            raise Missing("this is no archive")
        file = records(self.data, lambda: self.m.format if self.m else 1)
        while True:
            self._at("complete")
            try:
                kind, record = next(file)
                if kind == BLOCK:
                    block = Block(record)
            except StopIteration:
                return
            except Missing as e:
                self.missing["complete"] = str(e)
                return
            if kind == SIGNATURES:
                self._signatures(record)
            elif kind == CERTIFICATE:
                self._certificate(record)
            elif kind == COSIGNATURE:
                self._cosignature(record)
            elif kind in (REPORT_TEXT, ATTACHMENT):
                self.state.reports.take(kind, record)
            elif self.m is None:
                self._first(block)
            else:
                self._next(block)

    # ------------------------------------------------------------ blocks

    def _first(self, block):
        self._at("blocks", "block 0")
        block.open_body()
        self._at("manifest", "block 0")
        require(block.wires, "block 0 is empty")
        genesis = Transaction(block.wires[0])
        require(genesis.kind == rules.GENESIS, "block 0 does not hold the manifest")
        self.m = formats.read(genesis.payload)
        self.counts["manifest"] = 1
        self._at("fingerprint")
        if self.fingerprint is None:
            self.missing["fingerprint"] = "no fingerprint was given"
        elif self.m.previous and poster.matches(self.fingerprint, self.m.previous.first) and \
                not poster.matches(self.fingerprint, self.m.id):
            raise Missing(f"this archive only claims to be vote {self.m.previous.number} of the "
                          "meeting whose first vote has that fingerprint; put vote-1.kalpis and "
                          "the other earlier archives beside it")
        else:
            require(poster.matches(self.fingerprint, self.m.id), "it is another election")
            self.counts["fingerprint"] = 1
        self._at("blocks", "block 0")
        self.state, self.log = STATES[self.m.format](self.m, block), Tree()
        genesis.read(self.m)
        self.log.append(genesis.leaf)
        require(block.is_first(self.m) and block.log_root == self.log.root() and
                block.state_hash == self.state.hash(), "block 0 does not follow from the manifest")
        self.head, self.views = block, {0: block}
        self.counts["blocks"] = self.counts["log"] = 1

    def _next(self, block):
        where = f"block {self.head.height + 1}"
        self._at("blocks", where)
        block.follows(self.head, self.m)
        block.open_body()
        block.read_items(self.m.kinds)
        self.state.begin_block(block)
        for number, tx in enumerate(block.items):
            check = CHECK_OF[tx.kind]
            self._at(check, f"{where}, transaction {number} ({tx.name})")
            self.state.apply(tx)
            self.log.append(tx.leaf)
            self.counts[check] += 1
        self.state.end_block()
        self._at("log", where)
        require(block.log_root == self.log.root(), "the log is not as the header says")
        require(block.state_hash == self.state.hash(), "the state is not as the header says")
        for tx in block.items:
            if tx.kind in (rules.END, rules.RESULT):
                self.heads[1 if tx.kind == rules.END else 2] = (self.log.size, self.log.root())
        self.head = self.views[block.view] = block
        self.counts["blocks"] += 1
        self.counts["log"] += 1

    # ------------------------------------------------------------ signatures and certificates

    def _signatures(self, record):
        self._at("constitution")
        require(self.m is not None and not self.constituted, "signatures in a wrong place")
        require(len(record) == 64 * self.m.n, "not every trustee signed the manifest")
        for i, card in enumerate(self.m.trustees):
            self.where = f"trustee {i + 1}"
            ed25519.verify(card.signing_key, record[64 * i:64 * i + 64], "genesis", group.NAME,
                           self.m.id, b"", self.m.id)
            self.counts["constitution"] += 1
        self.constituted = True

    # protocol.md 9.5
    def _certificate(self, record):
        """9.4."""
        self._at("certificates", f"behind {self.counts['certificates']} signatures")
        require(self.m is not None, "a certificate before the manifest")
        c = Certificate(record, self.m)
        require((c.view, c.type) > self.last, "certificates are not in order")
        block = self.views.get(c.view)
        if c.type in (NOTARIZE, FINALIZE) and block is not None:
            require(block.id == c.block, "this copy's block is not the one in the certificate")
        if c.type == FINALIZE:
            require(block is not None, "a block that is not here is final")
            require(self.last != (c.view, NULLIFY), "a view is both final and given up")
            self.final = block.height
        self.last = (c.view, c.type)
        self.counts["certificates"] += len(c.signers)

    def _cosignature(self, record):
        """9.4."""
        self._at("cosignatures", f"cosignature {self.counts['cosignatures']}")
        require(self.m is not None, "a cosignature before the manifest")
        c = Cosignature(record, self.m)
        require((c.head, c.node) > self.vouched, "cosignatures are not in order")
        require(self.heads.get(c.head) == (c.size, c.root), "a node vouches for another log")
        self.vouched = (c.head, c.node)
        self.words[c.head] += 1
        self.counts["cosignatures"] += 1

    # protocol.md 10.2
    def _conclude(self):
        if self.m is None:
            self._at("manifest")
            raise Missing("there is no block")
        if not self.constituted:
            self.missing["constitution"] = "the trustees' signatures are not here"
        if self.final != self.head.height:
            self.missing["certificates"] = "no certificate makes the last block final"
        if min(self.words.values()) < self.gamma:
            self.missing["cosignatures"] = "fewer nodes vouch for end or result than was asked for"
        if self.state.phase not in (rules.P_FINAL, notices.P_CANCELLED):
            self.missing.setdefault("complete", "the chain has no result")
        self.counts["complete"] = int("complete" not in self.missing)

    # ------------------------------------------------------------ what it comes to

    def turnout(self):
        s = self.state
        return {"voters": len(s.voters.keys() - self.m.vacant_keys) - len(s.removed),
                "live": len(s.live), "replaced": s.ballots - len(s.live), "tests": s.tests}

    def reports(self):
        """Who says what of whom, as voter-observer verify --json has it (heights left out)."""
        if self.m.format == 1:
            return format1.reports(self.state)
        return incident_reports.said(self.state.reports, self.state, reports.name)

    def result(self):
        """As voter-observer verify --json has it: where heads and weight count, heads first."""
        if self.m.format == 1:
            return format1.result(self.m, self.state)
        counts = iter(self.state.counts or ())
        out = []
        for g in self.state.tally.groups if self.state.tally else ():
            contest = self.m.contests[g.contest]
            entry = {"contest": contest.id, "unit": self.m.units[g.unit][0],
                     "units": [self.m.units[u][0] for u in g.units], "ballots": g.ballots,
                     "weight": g.weight, "fate": FATES[g.fate], "counts": []}
            if g.fate == PUBLISHED:
                entry["counts"] = [{"option": ident, "count": next(counts, None)}
                                   for ident, _ in contest.slots * contest.sets]
            if g.fate == PUBLISHED and contest.is_mixed:
                entry["counts"] = self._firsts(g.contest)
            out.append(entry)
        return out

    def _firsts(self, number):
        """Of a contest that was mixed: blank ballots, and who stands first on how many."""
        firsts = Counter(order[:1] for order in self._papers(number).elements())
        names = [ident for ident, _ in self.m.contests[number].options]
        return [{"option": "blank", "count": firsts[()]}] + \
            [{"option": ident, "count": firsts[(i,)]} for i, ident in enumerate(names)]

    def _papers(self, number):
        """Of a contest that was mixed: how many ballots have each ranking."""
        return Counter(order or () for order in self.state.mixing.rankings(number))

    def ballots_of(self, number):
        """Of a published ranked contest: how many ballots have each ranking, or each ordered pair."""
        contest = self.m.contests[number]
        if contest.is_mixed:
            return self._papers(number)
        counts = next(g["counts"] for g in self.result() if g["contest"] == contest.id)
        return {order: x["count"] or 0 for order, x in zip(contest.orders[1:], counts[1:])}

    def rounds(self, is_compared=False):
        """ranked.md §2 of each ranked contest that was published, as voter-observer tells it."""
        groups = self.state.tally.groups if self.m.format >= 3 and self.state.tally else ()
        contests = [(g.contest, self.m.contests[g.contest]) for g in groups if g.fate == PUBLISHED]
        describe = winners.of_places if is_compared else winners.of_rounds
        return [{"contest": c.id, **describe(self, number)} for number, c in contests
                if c.is_ranked and c.is_compared == is_compared]

    def places(self):
        """ranked.md §3 of each contest in which options are compared."""
        return self.rounds(True)

    def passed_over(self, number):
        """Nobody is elected there: withdrawn, or a place without a name."""
        return {n.option for n in self.state.notices
                if n.kind == notices.WITHDRAWAL and n.contest == number} | \
            set(range(self.state.named(number), len(self.m.posts[number].options)))

    def incomplete(self):
        """Ids of contests of which something is withheld (protocol.md 8.3)."""
        if self.state is None or self.m.format == 1 or self.state.tally is None:
            return []
        return sorted({g["contest"] for g in self.result() if g["fate"] == FATES[WITHHELD]})


def bare(result):
    """A result of format 2 as voter-observer tells it, less what follows from the rest of it: that
    a group is withheld, and what each count is of."""
    return [{**{k: v for k, v in group.items() if k != "withheld"},
             "counts": [{k: v for k, v in c.items() if k != "by"} for c in group["counts"]]}
            for group in result]
