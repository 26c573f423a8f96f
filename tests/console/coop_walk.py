"""
coop_walk.py: the co-op's secretary holds its election (coop.py) in the console, in Chromium.

The API is used only to read.  PICTURES=FOLDER saves the screens and the downloads.
"""
import os
import re
import shutil
import subprocess
from pathlib import Path

from testlib import qr
from testlib.servers import coop
from testlib.servers import last_steps
from testlib.servers.api_cases import wait_mail
from testlib.browsers.organiser import Organiser
from testlib.browsers.phones import WIDTH, ChromiumPhone
from testlib.servers.server_harness import Election, Server

DESKTOP_WIDTH = 1280
PAGE_HEIGHT = "document.documentElement.scrollHeight"


def server_with(folder, fonts):
    s = Server(folder, has_caddy=True)
    s.env["FONTCONFIG_FILE"] = s.path("bin", "fonts.conf")
    Path(s.env["FONTCONFIG_FILE"]).write_text(coop.font_config(fonts))
    return s


def pdf_text(pdf):
    """Leaves out the lines with page numbers, and a name that a new page repeats."""
    text = subprocess.check_output(["pdftotext", "-raw", "-", "-"], input=pdf).decode()
    return re.sub(r"[0-9a-f ]*Page \d+ of \d+\s*(.*\(…\))?", "", text)


class Secretary(Organiser):
    def __init__(self, server):
        super().__init__(server.folder, ChromiumPhone, server=server)
        self.width = DESKTOP_WIDTH

    def look(self, state):
        super().look(state)
        if "PICTURES" in os.environ:
            self.browser.display(self.width, "light", min(self.browser.run(PAGE_HEIGHT), 4500))
            Path(os.environ["PICTURES"], f"{state}.png").write_bytes(self.browser.picture())
            self.browser.display(self.width, "light")

    def visit(self, url, width=WIDTH):
        self.width = width
        self.browser.leave()
        self.browser.display(width, "light")
        self.browser.visit(url)

    def download(self, name, button=None):
        folder = Path(self.server.path(f"download-{self.actions}"))
        self.browser.say("Page.setDownloadBehavior", behavior="allow", downloadPath=str(folder))
        self.press(button or f"get-{name}")
        path = self.server.wait_for(name, lambda: next(
            (p for p in folder.glob("*" + Path(name).suffix) if p.stat().st_size), None))
        if "PICTURES" in os.environ:
            shutil.copy(path, Path(os.environ["PICTURES"], name))
        return path.read_bytes()

    def type_options(self, question, names, statements):
        at = f"f-questions-{question}-options"
        self.paste(f"{at}-0-name", "\n".join(names))
        for i, statement in enumerate(statements):
            self.press(f"{at}-{i}-add")
            self.fill(f"{at}-{i}-statement", statement)

    def type_ballot(self):
        board, motion = coop.questions()
        self.visit(self.server.console, DESKTOP_WIDTH)
        self.log_in("list")
        self.press("new-election", "ballot")
        self.e = Election(self.server.login(), int(self.browser.run("location.hash").split("/")[2]))
        self.fill("f-title", coop.TITLE)
        self.fill("f-organisation", coop.ORGANISATION)
        self.fill("f-questions-0-text", board["text"])
        self.type_options(0, coop.CANDIDATES, coop.STATEMENTS)
        self.fill("f-questions-0-seats", str(board["seats"]))
        self.press("add-motion")
        self.fill("f-questions-1-text", motion["text"])
        self.fill("f-questions-1-description", coop.BYLAW)
        self.press("f-questions-1-majority-two-thirds")
        self.press("f-questions-1-majority_of-votes")

    def paste_members(self, members=coop.MEMBERS):
        self.press("next", "members")
        self.paste("f-pasted", coop.member_list(members).decode("utf-8-sig"))
        self.sees("to look at")
        for i, ident in enumerate(self.each(".doubt [id$=keep]", "id")):
            self.press(ident)
            self.browser.wait(f"document.querySelectorAll('.said.settled').length > {i}")
        self.sees(f"{len(members)} members can vote")
        self.look("members")
        self.press("next", "key")

    def review(self, message=coop.MESSAGE):
        self.press("f-key-holder-server")
        self.press("weeks-1")
        self.press("next", "review")
        self.fill("f-message", message)
        self.sees(message.split("\n")[-1], "#mail")
        self.look("review")

    def start(self):
        """Collects the members' links from their mails, and from the QR codes of their letters."""
        self.open_dialog("next", "start")
        self.press("confirm", "running")
        self.sees("Voting open", ".head")
        self.page, self.origin = self.browser.run("location.href"), self.e.get()["origin"]
        self.links = last_steps.mailed_links(self.server, self.origin,
                                             len(coop.BY_EMAIL + coop.COUPLE))
        self.open_dialog("letters", "letters")
        pdf = self.download("letters.pdf", "confirm")
        self.browser.wait("document.querySelector('dialog') === null")
        self.letters = pdf_text(pdf)
        self.links += re.findall(r"http\S+", " ".join(qr.scan_pdf(pdf)))

    def count(self, cast=0, rankings=()):
        """The first `cast` members have voted.  All give these rankings in any further questions.
        Ends on the console's result screen."""
        s, ballots = self.server, coop.BALLOTS[::-1]
        self.browser.leave()
        last_steps.vote_on_page(self.links[cast:], [[*b, *rankings] for b in ballots[cast:]],
                                RUN=s.run)
        s.pass_minutes((self.e.get()["closes"] - s.now()) / 60 - 60)
        self.e = Election(s.login(), self.e.id)   # the logins have expired
        last_steps.skip_to_count(self.e)
        last_steps.verify_result(self.e, [b + [None] * len(rankings) for b in ballots])
        self.result_mails = [wait_mail(s, member.email, "/result/")
                             for member in coop.BY_EMAIL + coop.COUPLE]
        self.visit(self.page, DESKTOP_WIDTH)
        self.log_in("result")
        self.sees("1 tie is left to settle.")
        self.look("result")

    def open_result_page(self):
        """Returns when the page has verified the archive, and its own text."""
        self.visit(self.origin + "/result/")
        self.browser.wait("!!window.band?.matches('.yes')")   # the verdict's banner
