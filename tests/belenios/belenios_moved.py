"""
belenios_moved.py: a trustee and the voter of the last ballot move a count by as much as they like, and
every proof holds (docs/check/belenios.md, "A vote moved").

The challenge of a partial decryption covers the trustee's key X = g^x and commitments A, B, and neither
the sum alpha nor the factor.  Let alpha be the product of all ballots but the last.  The two choose w and
b, commit to A = g^w and B = alpha^w g^b, and learn c before the last ballot is made.  Its voter encrypts
with r = (b - d c) / w.  The sum is then alpha g^r, the factor is said to be its x-th power times g^d, and
response w - x c proves it: (alpha g^r)^(w - x c) times that factor to the c is alpha^w g^(r w + d c), B.

Invariant: the last ballot is an ordinary one, of weight 1; honest trustees and belenios-tool do the rest.
"""
import random

from testlib.gmp import power as pow
import belenios as bel
from belenios_mutants import G, P, Q, number, schnorr


def product(values):
    out = 1
    for v in values:
        out = out * v % P
    return out


def prove(text, about, r, real, cases):
    """That (alpha, beta) encrypts the case of index real, among cases; r is its randomness."""
    y, alpha, beta = about
    challenges = [random.randrange(Q) for _ in cases]
    responses = [random.randrange(Q) for _ in cases]
    commitments = []
    for m, c, z in zip(cases, challenges, responses):
        commitments += [pow(G, z, P) * pow(alpha, c, P) % P,
                        pow(y, z, P) * pow(beta * pow(G, -m, P), c, P) % P]
    w = random.randrange(Q)
    commitments[2 * real:2 * real + 2] = [pow(G, w, P), pow(y, w, P)]
    total = number(f"prove|{text}|{alpha},{beta}|" + ",".join(map(str, commitments)))
    challenges[real] = (total - sum(challenges) + challenges[real]) % Q
    responses[real] = (w - r * challenges[real]) % Q
    return [{"challenge": str(c), "response": str(z)} for c, z in zip(challenges, responses)]


def answer(f, y, credential, question, values, randomness):
    """One answer of a ballot, to a question without a blank vote; f is the fingerprint."""
    pairs = [(pow(G, r, P), pow(y, r, P) * pow(G, m, P) % P) for r, m in zip(randomness, values)]
    text = f"{f}|{credential}"
    individual = [prove(text, (y, *pair), r, m, [0, 1])
                  for pair, r, m in zip(pairs, randomness, values)]
    total = tuple(product(pair[k] for pair in pairs) for k in (0, 1))
    text += "|" + ",".join(f"{a},{b}" for a, b in pairs)
    cases = list(range(question["min"], question["max"] + 1))
    overall = prove(text, (y, *total), sum(randomness), cases.index(sum(values)), cases)
    return {"choices": [{"alpha": str(a), "beta": str(b)} for a, b in pairs],
            "individual_proofs": individual, "overall_proof": overall}


class Moved(bel.Election):
    """One question; its first trustee and its last voter are the liars."""

    def record(self):
        with open(self.path, "rb") as f:
            return bel.Record(f.read())

    def last_ballot(self, secret, values, choice, shift):
        """Cast by the voter whose secret this is; the count of the choice will be shift too high."""
        record = self.record()
        f, y = bel.hash64(bel.dumps(record.election)), int(record.election["public_key"])
        others = product(int(b["answers"][0]["choices"][choice]["alpha"]) for b in record.ballots)
        w, b, d = random.randrange(1, Q), random.randrange(Q), -shift
        key = record.trustees[0][1]["public_key"]
        c = number(f"decrypt|{f}|{key}|{pow(G, w, P)},{pow(others, w, P) * pow(G, b, P) % P}") % Q
        randomness = [random.randrange(Q) for _ in values]
        randomness[choice] = (b - d * c) * pow(w, -1, Q) % Q
        credential = str(pow(G, secret, P))
        ballot = {"election_uuid": record.election["uuid"], "election_hash": f,
                  "credential": credential,
                  "answers": [answer(f, y, credential, self.questions[0], values, randomness)]}
        h = bel.hash64(bel.dumps(ballot))
        ballot["signature"] = {"hash": h, "proof": schnorr(secret, f"sig|{h}|")}
        self.add("Ballot", bel.dumps(ballot).decode() + "\n")
        self.plan = (choice, w, c, d)

    def false_decryption(self, x):
        """What belenios-tool makes of the first trustee's key, but for one factor and its proof."""
        choice, w, c, d = self.plan
        part = bel.json.loads(self.run("election", "decrypt", "--privkey", self.liar,
                                       "--trustee-id", "1").splitlines()[0])
        alpha = int(self.record().tally[0][choice]["alpha"])
        part["decryption_factors"][0][choice] = str(pow(alpha, x, P) * pow(G, d, P) % P)
        part["decryption_proofs"][0][choice] = {"challenge": str(c),
                                                "response": str((w - x * c) % Q)}
        text = bel.dumps(part)
        owned = bel.dumps({"owner": 1, "payload": bel.sha(text).hex()})
        self.add("PartialDecryption", (text + b"\n" + owned + b"\n").decode())

    def decrypt(self):
        keys = bel.ending(self.folder, ".privkey")
        secrets = {k: int(bel.json.loads(bel.read_text(self.folder, k))) for k in keys}
        first = self.record().trustees[0][1]["public_key"]
        self.liar = next(k for k in keys if str(pow(G, secrets[k], P)) == first)
        self.false_decryption(secrets[self.liar])
        self.add("PartialDecryption", self.run(
            "election", "decrypt", "--privkey", next(k for k in keys if k != self.liar),
            "--trustee-id", "2"))
        self.add("Result", self.run("election", "compute-result"))
