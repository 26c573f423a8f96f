"""held_results.py: searches what an election serves to the public for parts of its count."""
import os

from testlib import expect
from verify.audit import Audit
from verify.chain import BLOCK, Block, records
from verify.rules import END, INCIDENT, REPORT, RESULT

ROUTES = """/ /state /manifest /chain /proposal /trustee.html /trustee-chain /offer /peer /phase
    /open /meeting /lost /status/ /result/ /result-1/ /results/ /held-result/""".split()
POST_ROUTES = """/trustee-chain /invitation /voter /weight /check /opening /ballot /card
/paper""".split()


def blocks_from_end(archive):
    blocks = [Block(data) for kind, data in records(archive, lambda: 5) if kind == BLOCK]
    for block in blocks:
        block.open_body()
    end, = (block.height for block in blocks for tx in block.wires if tx[0] == END)
    return blocks[end:]


def blocks_after_end(archive):
    """Omits reported problems: the notice of a restore can follow `end` before the count begins."""
    return [block for block in blocks_from_end(archive)[1:]
            if any(tx[0] not in (INCIDENT, REPORT) for tx in block.wires)]


def count_secrets(election):
    """The transactions of the count, and the hashes against which a guess could be checked."""
    blocks = blocks_after_end(election.get("/downloads/election.kalpis").body)
    expect(blocks[-1].wires[-1][0], RESULT, "the organiser's last transaction")
    return [secret for b in blocks for secret in (*b.wires, b.body_hash, b.log_root)]


def public_answers(election, trackers):
    """Fetches every route, and every file name that the service has written."""
    server, origin = election.organiser.server, election.get()["origin"]
    files = [prefix + name for prefix, folder in (("/", "public"), ("/status/", "status"),
                                                  ("/result/", "private/held-result"))
             for name in os.listdir(os.path.join(election.folder, folder))]
    return {**{path: server.fetch(origin + path) for path in ROUTES + files},
            **{f"POST {p}": server.fetch(origin + p, "POST", b"0" * 32) for p in POST_ROUTES},
            **{f"/receipt {t.hex()}": server.fetch(origin + "/receipt", "POST", t)
               for t in trackers}}


def expect_secret(election, secrets):
    """The public has every ballot, and nothing of the count.  Returns public_answers."""
    known = election.get()
    chain = election.organiser.server.fetch(known["origin"] + "/chain").body
    expect(blocks_after_end(chain), [], "public blocks after the end")
    live = Audit(chain, bytes.fromhex(known["state"]["fingerprint"])).run().state.live
    expect(len(live), known["ballots"], "the public ballots")
    answers = public_answers(election, [ballot.tracker for ballot in live.values()])
    for path, r in answers.items():
        expect(any(s in r.body or s.hex().encode() in r.body for s in secrets), False,
               f"a part of the count in {path}")
        expect(path.startswith("/result") and r.status == 200, False, f"a page at {path}")
    winner = known["result"]["questions"][0]["options"][0]["name"].encode()
    expect([path for path, r in answers.items() if winner in r.body], ["/manifest", "/chain"],
           "where a candidate is named")
    return answers
