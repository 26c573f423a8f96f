#!/usr/bin/env python3
"""
Regenerates the elections in tests/vectors/verify/ (see its README.md), with every intermediate hash
and their mutants (copies with one change). make/ builds them, and verify/ computes the values.
Arguments name the elections to regenerate; the default is all.
"""
import json
import os
import sys

from make import corpus, memo, mutants
from make.editing import copy_of
from make.elections import slate
from verify import group, hashing
from verify.audit import Audit
from verify.chain import MAGIC
from verify.decryption import lagrange
from verify.field import total

FOLDER = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "vectors", "verify")
ELECTIONS = {make.__name__: make for make in corpus.SCENARIOS
             if make.__name__ in ("hamlet", "borough", "hall", "choir", "chamber", "online",
                                  "outage", "postal", "owners", "foundation", "guild",
                                  "union", "club", "society", "assembly")} | \
    {"lodge": slate.lodge}
SEED = "vectors"
HEADER = 5 + 207                               # bytes in a record's header and a block's header
NEAR = 16                                      # this many equal bytes separate two changes
SHORT = 64                                     # fields up to this many bytes are written out
LONG = 16000  # mutants whose changes need more hex digits are omitted
KINDS = {"h": "H", "h64": "H64", "message": "H64", "h2s": "H2S", "x": "X", "expand": "expand",
         "leaf_hash": "leaf"}
NAMES = {                                      # protocol.md 7.12
    "state": "phase, excluded, acted, shared, roll count, weight sum, ballots, live, tests, "
             "kiosks, closings, votes root, tally digest, rest",
    "rest": "anchor, round, members, R, S, y, step_time, close_time, closes, roll root, "
            "roll changes, struck, added, card changes, kiosks, closings, late, notices, reports; "
            "where a contest is mixed turn, members, layers, mixes",
}


class Traced(Audit):
    """A verifier that records each hash under the first block that needs it."""

    def __init__(self, data, fingerprint):
        super().__init__(data, fingerprint)
        self.hashes, self.known, self.blocks = [], set(), []

    def run(self):
        verifier = [m for name, m in sys.modules.items()
                    if name.startswith("verify.") and m is not hashing]
        places = [(m, name, getattr(hashing, name)) for m in verifier for name in KINDS
                  if getattr(m, name, None) is getattr(hashing, name)]
        for module, name, function in places:
            setattr(module, name, self._traced(name, function))
        try:
            return super().run()
        finally:
            for module, name, function in places:
                setattr(module, name, function)

    def _traced(self, name, function):
        def ask(*args):
            value = function(*args)
            entry = self._entry(name, args, value)
            if str(entry) not in self.known:
                self.known.add(str(entry))
                self.hashes.append(entry)
            return value
        return ask

    def _entry(self, name, args, value):
        purpose, *fields = args
        if name == "message":
            value = hashing.sha512(value)
        elif name == "h2s":
            value = group.scalar_bytes(value)
        elif name == "x":
            purpose, *fields = fields
        elif name == "expand":
            purpose, fields = "", fields
        elif name == "leaf_hash":
            purpose, fields = "", args
        fields = [self._field(f) for f in fields if f is not None]
        return [KINDS[name], purpose, fields, value.hex()]

    def _field(self, data):
        """A field in hex, or for a long one its position in the archive."""
        at = self.data.find(data) if len(data) > SHORT else -1
        return data.hex() if at < 0 else [at, len(data)]

    def _first(self, block):
        super()._first(block)
        self._close(block)

    def _next(self, block):
        super()._next(block)
        self._close(block)

    def _close(self, block):
        self.blocks.append({"height": block.height, "id": block.id.hex(),
                            "log_root": block.log_root.hex(), "hashes": self.hashes})
        self.hashes = []


def decrypted(state):
    """α, β and M (the count times g) of each decrypted total."""
    d, t = state.decryption, state.m.t
    shares = d.shares[:t]
    for k, a in enumerate(d.tally.opened):
        terms = [(-lagrange(j, [i for i, _ in shares]), points[k]) for j, points in shares]
        opened = group.encode(total([(1, a.beta), *terms]))
        yield [e.hex() for e in (a.alpha_bytes, a.beta_bytes, opened)]


def election(e):
    """The test vector of a valid election."""
    data = e.archive()
    audit = Traced(data, e.id).run()
    assert audit.verdict == "yes", audit.reason
    state = audit.state
    return {"format": e.m.format, "fingerprint": e.id.hex(), "names": NAMES,
            "blocks": audit.blocks, "behind": audit.hashes,
            "y": state.y.hex(), "sums": list(decrypted(state)), "counts": state.counts,
            **({"reported": e.reported} if e.m.format >= 5 else {}),
            "archive": data.hex()}


# --- mutants ------------------------------------------------------------------------------------

def records(data):   # splits an archive into its magic bytes and its records
    out, at = [data[:len(MAGIC)]], len(MAGIC)
    while at < len(data):
        n = int.from_bytes(data[at + 1:at + 5], "big") if len(data) - at >= 5 else len(data)
        out.append(data[at:at + 5 + n])
        at += 5 + n
    return out


def change(at, old, new):
    """[offset, number of bytes removed, bytes inserted] for each difference."""
    if old == new:
        return []
    middle = len(old) // 2
    if len(old) == len(new) > 2 * NEAR:        # distant differences become separate changes
        for cut in range(middle, len(old) - NEAR):
            if old[cut:cut + NEAR] == new[cut:cut + NEAR]:
                return change(at, old[:cut], new[:cut]) + change(at + cut, old[cut:], new[cut:])
    first = next((i for i, (a, b) in enumerate(zip(old, new)) if a != b), min(len(old), len(new)))
    most = min(len(old), len(new)) - first
    same = next((i for i in range(most) if old[-1 - i] != new[-1 - i]), most)
    return [[at + first, len(old) - first - same, new[first:len(new) - same].hex()]]


def changes(old, new):
    """Compares two archives record by record, with each block's header separately."""
    out, at, theirs = [], 0, records(new)
    for i, mine in enumerate(records(old)[:len(theirs)]):
        last = b"".join(theirs[i:]) if i + 1 == len(records(old)) else theirs[i]
        for part in (slice(0, HEADER), slice(HEADER, None)):
            out += change(at + min(part.start or 0, len(mine)), mine[part], last[part])
        at += len(mine)
    return out + ([[at, len(old) - at, ""]] if at < len(old) else [])


def applied(data, edits):
    for at, gone, new in reversed(edits):
        data = data[:at] + bytes.fromhex(new) + data[at + gone:]
    return data


def shortest(data, fingerprint, answer):   # answer: the expected (verdict, check)
    """Truncates the archive after its error, where verifiers stop reading."""
    parts = records(data)
    for n in range(2, len(parts)) if answer[0] == "no" else ():
        short = b"".join(parts[:n])
        audit = Audit(short, fingerprint).run()
        if audit.verdict == "no":
            assert (audit.verdict, audit.check) == answer
            return short
    return data


def copies(e, name):
    """The mutants of this election in corpus.py."""
    data = e.archive()
    for sentence, of, verdict, check, mutate in mutants.MUTANTS:
        if of == name:
            copy = copy_of(e)
            mutate(copy)
            damaged = shortest(copy.build(), copy.fingerprint, (verdict, check))
            edits = changes(data, damaged)
            assert applied(data, edits) == damaged, sentence
            if sum(len(new) for *_, new in edits) > LONG:
                continue
            audit = Audit(damaged, copy.fingerprint).run()
            yield {"name": sentence, "verdict": verdict, "check": check,
                   "counts": audit.state.counts if verdict == "yes" else None,
                   "fingerprint": copy.fingerprint.hex() if copy.fingerprint else None,
                   "changes": edits}


# --- files

def text(value, depth=1):
    """Formats JSON, with nested lists and lists of numbers on one line."""
    if depth == 0 or not isinstance(value, (dict, list)) or isinstance([*value, 0][0], int):
        return json.dumps(value, ensure_ascii=False)
    if isinstance(value, list):
        parts = [text(v, depth - (not isinstance(v, dict))) for v in value]
        return "[\n" + ",\n".join(parts) + "\n]"
    parts = [f"{json.dumps(k)}: {text(v, depth)}" for k, v in value.items()]
    return "{\n" + ",\n".join(parts) + "\n}"


def main():
    elections = {name: make(SEED) for name, make in ELECTIONS.items()
                 if name in (sys.argv[1:] or ELECTIONS)}
    values = {name: election(e) for name, e in elections.items()}
    memo.remember()
    for name, value in values.items():
        value["copies"] = list(copies(elections[name], name))
        with open(os.path.join(FOLDER, f"{name}.json"), "w", encoding="utf-8") as f:
            f.write(text(value) + "\n")


if __name__ == "__main__":
    main()
