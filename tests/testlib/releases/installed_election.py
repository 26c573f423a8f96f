"""
installed_election.py: the election that every kind of installation must hold.  It has a slate of
posts.  Members vote in a browser and with `kalpis vote`, before and after a restore and a rollback
of the disk, and an observer verifies the result.
"""
import subprocess

from testlib import expect
from testlib.servers.api_cases import has, people, wait_mail
from testlib.servers.last_steps import mailed_links, skip_to_count, verify_result
from testlib.browsers.phones import ChromiumPhone
from testlib.servers.restore_cases import wait_open
from testlib.servers.server_elections import CHAIR, member_list, prepare
from testlib.servers.stale_cases import wait_stale

TITLE = "Chair of the allotments"
POSTS = [CHAIR, people("Wei", text="Treasurer"), people(text="Auditor", is_vacant=True),
         people("Ben", "Dan", "Eve", text="Secretary")]
# Ben has the most votes for both contested posts, so Dan becomes the secretary.
IN_BROWSER, AT_TERMINAL = [[0], [1]], [[1], [0]]
WINNERS = [["Ben"], ["Wei"], [], ["Dan"]]


def vote_in_browser(phone, link):
    votes = {"chair": {"o0": 1}, "secretary": {"o1": 1}}
    phone.fill(link, [{"id": post, "type": "choose"} for post in votes], votes)
    phone.activate("cast", "voted")


def vote_at_terminal(kalpis, link):
    typed = f"{link}\nyes\nBen\nnext\nBen\nnext\nlock\ncast\n"
    p = subprocess.run([*kalpis, "vote", "--plain"], input=typed, capture_output=True, text=True,
                       timeout=300, check=False)
    expect(p.returncode, 0, f"kalpis vote: {p.stdout}{p.stderr}")
    has(p.stdout, "You have voted")


def copy_while_stopped(s, source, target):
    s.halt()
    subprocess.run(["rsync", "-a", "--numeric-ids", "--checksum", "--delete", source + "/", target],
                   check=True)
    s.start()


def hold_through_restore(s, home, kalpis, authority=None):
    """s.attempt(words) runs an operator's command, and types the recovery key.  `home` is the
    server's folder as seen from outside.  `kalpis` starts that program for a member, and
    `authority` is the folder of Caddy's certificate authority."""
    def operate(words):
        code, output = s.attempt(words)
        expect(code, 0, f"{words}: {output}")

    def expect_counted(link):
        wait_open(s, e)
        phone.load(link)
        phone.activate("start", "used")

    s.mailbox.messages.clear()
    e = prepare(s.login(), TITLE, member_list("gardener", 8), days=0.1, minimum=5, questions=POSTS,
                slate={"one_post": True, "unopposed": "elected"})
    e.order("start")
    e.origin = e.get()["origin"]
    links = mailed_links(s, e.origin, 8)
    with ChromiumPhone(authority) as phone:
        vote_in_browser(phone, links[0])
        vote_at_terminal(kalpis, links[1])
        operate("backup")
        vote_at_terminal(kalpis, links[2])
        operate(f"restore --election {e.id} --yes")
        wait_mail(s, "kim@", "No vote was lost")
        expect_counted(links[2])

        copy_while_stopped(s, home, s.path("snapshot"))
        wait_open(s, e)
        vote_in_browser(phone, links[3])
        vote_at_terminal(kalpis, links[4])
        operate("backup")
        copy_while_stopped(s, s.path("snapshot"), home)
        wait_stale(s)
        operate("recover")
        expect_counted(links[4])
        vote_in_browser(phone, links[5])
        vote_at_terminal(kalpis, links[6])
    skip_to_count(e)
    verify_result(e, [IN_BROWSER] * 3 + [AT_TERMINAL] * 4)
    expect([[winner["name"] for winner in post["winners"]] for post in e.get()["result"]["posts"]],
           WINNERS, "the winners")
