#!/usr/bin/env python3
"""
Generates the fixed election of docs/spec/example.md, and every value on that page.

    example.py --archive FILE   writes the election, as an observer would get it
    example.py --page FILE      updates the values in the page
    example.py                  prints them

The election is made by make/ and read by verify/; the latter computes the values.
"""
import argparse
import re
import sys

from make.elections.polling_day import small
from verify import ballotproof, group, proofs
from verify.chain import FINALIZE
from verify.codec import Reader
from verify.decryption import lagrange
from verify.field import total
from verify.hashing import h, h64, message, sha256, sha512, u8, u32, u64
from vectors import NAMES, Traced

SEED = "docs/spec/example.md"
NAME = 20                                      # width of the column of names
DIGITS = 76  # longest value on one line; longer ones wrap at 64 digits


class RecordingAudit(Traced):
    """A verifier that remembers each block, and the state after it."""

    def __init__(self, data, fingerprint):
        super().__init__(data, fingerprint)
        self.history = []

    def _first(self, block):
        block.open_body()
        block.read_items(7)
        super()._first(block)
        block.items[0].read(self.m)

    def _close(self, block):
        super()._close(block)
        block.numbers = " ".join(map(str, self.state.figures()))
        block.votes_root = self.state.votes_root()
        block.rest = self.state.rest()[0]
        self.history.append(block)


class Figures(dict):
    """The values that a verifier computes, in order, under their names on the page."""

    def __init__(self, data, fingerprint):
        super().__init__()
        audit = RecordingAudit(data, fingerprint).run()
        if audit.verdict != "yes":
            raise ValueError(f"{audit.verdict}: {audit.check}: {audit.reason}")
        self.m, self.state = audit.m, audit.state
        self.blocks, self.traced = audit.history, audit.blocks
        self._genesis()
        self._deal()
        self._ceremony()
        self._enrolment()
        self._body(self.blocks[6].items[0].content.body)
        self._ballots(*self.blocks[6].items)
        self._end()
        self._share()
        self._result()

    def put(self, name, value):
        assert name not in self and len(name) < NAME, name
        self[name] = value.hex() if isinstance(value, bytes) else str(value)

    def put_all(self, names, values):
        for name, value in zip(names.split(), values, strict=True):
            self.put(name, value)

    def block(self, height):
        """Adds a block's id, and the log and state hashes in its header."""
        block = self.blocks[height]
        self.put(f"log_root {height}", block.log_root)
        self.put(f"numbers {height}", block.numbers)
        self.put(f"rest {height}", block.rest)
        self.put(f"state_hash {height}", block.state_hash)
        self.put(f"block {height}", block.id)
        return block

    def signed(self, purpose, y, body):   # the hash that is signed; y: the election key
        return sha512(message(purpose, group.NAME, self.m.id, y, body))

    # ------------------------------------------------------------ in the order of the page

    def _genesis(self):
        tx = self.blocks[0].items[0]
        self.put("manifest", f"{len(tx.payload)} bytes")
        self.put("election_id", sha256(tx.payload))
        self.put("genesis id", tx.id)
        self.put("genesis leaf", u8(tx.kind) + tx.id + u32(tx.length))
        self.block(0)
        self.put("signed genesis", self.signed("genesis", b"", self.m.id))
        self.put("leader of view 1", self.m.leader(1))

    def _ceremony(self):
        c, transcript = self.state.ceremony, bytes(32)
        for block in self.blocks[1:4]:
            for tx in block.items:
                name = f"{tx.name[4:]} {tx.payload[0]}"
                transcript = h("ceremony", transcript, tx.id)
                self.put(f"{name} id", tx.id)
                self.put(f"T after {name}", transcript)
        assert c.transcript == transcript
        self.put("y", c.y)
        for j, (_, key) in c.public.items():
            self.put(f"Y_{j}", key)
        self.put("confirm", c.confirmation)
        self.block(3)

    def _deal(self):
        """The proof of knowledge in the deal of trustee 1."""
        c, who = self.state.ceremony, self.state.ceremony.who(1)
        deal = c.deals[1]
        self.put_all("C_0 C_1", deal.commitment_bytes)
        self.put("K of the deal", h64("dkg-deal", *who, *deal.commitment_bytes))
        self.put("c of the deal", deal.proof[:32])
        self.put("z of the deal", deal.proof[32:])
        self.put("commit", c.commits[1])

    def _enrolment(self):
        roll = next(tx for tx in self.blocks[4].items if tx.name == "roll")
        r = Reader(roll.payload[8:])
        self.put_all("entry_0 entry_1", (r.raw(38), r.raw(38)))
        self.put("roll_root", self.state.roll_root)
        rest = next(x for x in self.traced[4]["hashes"] if x[:2] == ["H", "rest"])
        for name, value in zip(NAMES["rest"].split("; ")[0].split(", "), rest[2], strict=True):
            self.put(f"{name} 4", value)
        self.block(4)
        self.put("votes_root 5", self.blocks[5].votes_root)
        self.block(5)

    def _body(self, body):
        """The body of the first ballot, and the challenges of its proof."""
        y, encoded, proof = self.state.y, self.elements(body.ciphertexts), self.elements(body.proof)
        self.put("commitment", body.commitment)
        self.put("device", body.device)
        self.put_all("α_1 β_1 α_2 β_2", encoded)
        self.put_all("B A C D T_1 T_2 f_1 f_2 z_A z_C z", proof)
        self.put("layout digest", body.layout.digest)
        self.put("ctx", body.context(y))
        t_1, rho, x = ballotproof.challenges(body.layout, body.context(y), encoded, proof[:6])
        self.put("t_1", t_1)
        self.put("ρ", group.scalar_bytes(rho))
        self.put("x", group.scalar_bytes(x))

    def _ballots(self, first, second):
        ballot = first.content
        self.put("tracker", ballot.tracker)
        self.put("credential", ballot.credential)
        self.put("R", ballot.signature[:32])
        data = message("ballot", group.NAME, self.m.id, self.state.y, ballot.tracker)
        self.put("c of the signature", group.scalar_bytes(
            proofs.schnorr_challenge(ballot.signature[:32], ballot.credential, data)))
        self.put("ballot id", first.id)
        self.put("ballot leaf", u8(first.kind) + first.id + u32(first.length))
        self.put("second tracker", second.content.tracker)
        self.put("second id", second.id)
        self.put("votes_root 6", self.blocks[6].votes_root)
        self.block(6)

    def _end(self):
        for a in self.state.tally.aggregates:
            self.put(f"α of sum {a.slot}", a.alpha_bytes)
            self.put(f"β of sum {a.slot}", a.beta_bytes)
        self.put("tally digest", self.state.tally_digest())
        self.put("G", self.state.decryption.sums)
        self.block(9)

    def _share(self):
        """The decryption share of trustee 1, and its proof."""
        d, key = self.state.decryption, self.state.ceremony.public[1][1]
        tx = next(tx for tx in self.blocks[10].items if tx.payload[0] == 1)
        *encoded, c, s = self.elements(tx.payload[5:-64])
        context = h("share", group.NAME, self.m.id, self.state.y, u8(1), d.end.id, d.sums)
        pairs = [(a.alpha, a.alpha_bytes, None, e) for a, e in zip(d.tally.opened, encoded)]
        ctx = proofs.equality_context(key, pairs, "share", context)
        seed, weights = proofs.equality_weights(key, pairs, ctx)
        self.put_all("D_0 D_1", encoded)
        self.put("K of the share", context)
        self.put("hash in ctx", ctx[-32:])
        self.put("seed", seed)
        self.put_all("d_0 d_1", map(group.scalar_bytes, weights))
        self.put("c of the share", c)
        self.put("s of the share", s)

    def _result(self):
        d = self.state.decryption
        shares = [(lagrange(j, (1, 3)), points) for j, points in sorted(d.shares)]
        self.put_all("λ_1 λ_3", (group.scalar_bytes(weight) for weight, _ in shares))
        for k, a in enumerate(d.tally.opened):
            opened = [(-weight, points[k]) for weight, points in shares]
            self.put(f"M_{k}", group.encode(total([(1, a.beta)] + opened)))
        self.put("counts", " ".join(map(str, self.state.counts)))
        last = self.block(11)
        vote = u8(FINALIZE) + u64(last.view) + last.id
        self.put("signed finalize", self.signed("vote", b"", vote))

    @staticmethod
    def elements(data):
        return [data[i:i + 32] for i in range(0, len(data), 32)]


def figures(e=None):   # e: an election; by default the example
    e = e or small(SEED)
    return Figures(e.archive(), e.id)


def lines(name, value):
    """Formats a name and its value for the page, wrapping long values."""
    parts = [value] if len(value) <= DIGITS else [value[i:i + 64] for i in range(0, len(value), 64)]
    return [f"    {n:<{NAME}}{part}" for n, part in zip([name] + [""] * len(parts), parts)]


def refreshed(page, known):
    """Returns the updated page, and the names of missing or unexpected values."""
    out, names = [], []
    for line in page.splitlines():
        if re.match(" {5}", line):
            continue                           # the rest of a value
        if line.startswith("    "):
            name = line[4:4 + NAME].rstrip()
            names.append(name)
            out += lines(name, known.get(name, "?"))
        else:
            out.append(line)
    return "\n".join(out) + "\n", sorted(set(known) ^ set(names))


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n\n", maxsplit=1)[0])
    parser.add_argument("--archive", metavar="FILE", help="write the election")
    parser.add_argument("--page", metavar="FILE", help="put the figures into the page")
    args = parser.parse_args()
    e = small(SEED)
    if args.archive:
        with open(args.archive, "wb") as f:
            f.write(e.archive())
        print(f"fingerprint {e.id.hex()}")
        return 0
    known = figures(e)
    if not args.page:
        for name, value in known.items():
            print("\n".join(lines(name, value)))
        return 0
    with open(args.page, encoding="utf-8") as f:
        page, unmatched = refreshed(f.read(), known)
    with open(args.page, "w", encoding="utf-8") as f:
        f.write(page)
    for name in unmatched:
        print(f"only on the page, or only computed: {name}")
    return int(bool(unmatched))


if __name__ == "__main__":
    sys.exit(main())
