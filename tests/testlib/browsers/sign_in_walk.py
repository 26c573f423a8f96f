"""
sign_in_walk.py: whole elections with sign-in, in Chromium against a real OpenID provider.

There is one run for each way of client authentication.  The last uses national numbers and an
assurance level.  With PICTURES=FOLDER, each sign-in page is saved as a picture.
"""
import json
import os
import re
import subprocess
import urllib.request

from testlib import ROOT, expect, expect_in, read, write_file
import ports
from testlib.browsers.accessibility import AXE, WEB
from testlib.servers.api_cases import code_of, vote
from testlib.browsers.phones import ChromiumPhone
from testlib.servers.server_harness import PATIENCE_S, Server
from testlib.servers.sign_in_harness import (DOMAIN, SECRET, Key, close, files_with, api_user,
                                             spellings, start_election, try_provider, wait_open)

PASSWORD = "correct horse"
ACCOUNTS = [{"id": f"EE6000101990{i}", "username": name, "email": f"{name}@{DOMAIN}",
             "password": PASSWORD, "acr": "low" if name == "ben" else "high"}
            for i, name in enumerate(("ann", "ben", "cleo", "stranger"))]
MEMBERS = "Name,Email,National number\n" + "".join(
    f"{a['username'].title()} Tamm,{a['email']},{a['id']}\n" for a in ACCOUNTS[:3]) + \
    "".join(f"Guest {i},guest{i}@RUN.example,\n" for i in range(4))


class Run:
    def __init__(self, name, auth, column, *options):
        self.name, self.auth, self.column, self.options = name, auth, column, options


RUNS = [Run("basic", "client_secret_basic", 1, "--domains", DOMAIN),
        Run("post", "client_secret_post", 1, "--domains", DOMAIN, "--algorithm", "ES256"),
        Run("national", "private_key_jwt", 2, "--claim", "sub", "--pattern", "EE[0-9]{11}", "--acr",
            "high")]


class Walk:
    """A subclass has start_provider, which sets `issuer` and returns the provider's process."""

    def __init__(self, folder):
        self.s, self.provider, self.browser, self.secrets = Server(folder), None, None, []
        self.s.run, self.port = os.path.join(self.s.home, "run"), ports.free_base()
        self.key = Key(self.s.path("client.pem"))
        try:
            self.provider = self.start_provider()
            subprocess.run(self.s.command("setup", "--config", self.s.path("home", "server.ini")),
                           check=True, stdout=subprocess.DEVNULL)
            self.s.caddy = self.s.spawn(
                ["caddy", "run", "--config", self.s.path("home", "Caddyfile")], "caddy.log",
                env={"PATH": os.environ["PATH"], "HOME": folder})
            self.s.has_caddy = True
            self.s.start()
            self.browser, self.kim = ChromiumPhone(), api_user(self.s)
            self.s.wait_for("the provider", self.is_provider_up)
        except BaseException:
            self.stop()
            raise

    def is_provider_up(self):
        expect(self.provider.poll(), None, "the provider's exit code")
        address = self.issuer.replace("localhost", "127.0.0.1")   # a chroot may have no /etc/hosts
        try:
            return urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
                address + "/.well-known/openid-configuration").read()
        except OSError:
            return None

    def stop(self):
        if self.browser is not None:
            self.browser.__exit__()
        if self.provider is not None:
            self.provider.terminate()
            self.provider.wait(PATIENCE_S)
        self.s.stop()

    def redirect(self, run):
        return f"http://signin.localhost:{self.s.port}/callback/{run.name}"

    def look(self, state):
        if "PICTURES" in os.environ:
            write_file(os.path.join(os.environ["PICTURES"], state + ".png"), self.browser.picture())

    def click(self, selector):
        self.browser.run(f"window.isOld = true; document.querySelector('{selector}').click()")
        self.browser.wait("document.readyState === 'complete' && !window.isOld")

    def sign_in(self, url, user, button="#kc-login"):
        """Signs in with a fresh browser session. Returns the text of the last page."""
        self.browser.say("Network.clearBrowserCookies")
        self.browser.visit(url)
        self.look("welcome")
        self.click("a.go")
        self.browser.wait("!!document.querySelector('#password')")
        for field, text in (("username", user), ("password", PASSWORD)):
            self.browser.run(f"document.getElementById('{field}').focus()")
            self.browser.type(text)
        self.click(button)
        self.browser.wait("/^signin/.test(location.host) && document.readyState === 'complete'")
        self.secrets += re.findall("[?&]code=([^&]+)", self.browser.run("location.href"))
        return self.browser.text()

    def open_ballot(self, url, user):
        text = self.sign_in(url, user)
        expect("You are signed in" in text, True, text)
        self.look("signed-in")
        code = re.search("#([^.]+)", self.browser.run("document.querySelector('a.go').href"))[1]
        self.secrets += spellings(code)
        self.click("a.go")
        self.browser.until("welcome")
        shown = self.browser.run("document.querySelector('#own-code .code').textContent")
        expect(shown.replace("-", ""), code, "the code for a terminal")

    def cast(self, option):
        self.browser.mark([{"id": "chair", "type": "choose"}], {"chair": {f"o{option}": 1}})
        self.browser.activate("cast", "voted")

    def check_accessibility(self):
        self.browser.inject(read(os.path.join(WEB, "node_modules/axe-core/axe.min.js")).decode())
        expect(self.browser.run(AXE), [], "axe")


class OidcProviderWalk(Walk):
    def start_provider(self):
        clients = [{"client_id": run.name, "client_secret": SECRET,
                    "jwks": {"keys": [self.key.jwk]}, "token_endpoint_auth_method": run.auth,
                    "redirect_uris": [self.redirect(run)]} for run in RUNS]
        clients[1] |= {f"{kind}_signed_response_alg": "ES256" for kind in ("id_token", "userinfo")}
        with open(self.s.path("provider.json"), "w") as f:
            json.dump({"port": self.port, "clients": clients, "accounts": ACCOUNTS}, f)
        self.issuer = f"http://localhost:{self.port}"
        return self.s.spawn(["node", f"{ROOT}/tests/web/oidc/provider.js",
                             self.s.path("provider.json")], "provider.out")


def the_operator_adds_and_tests_each_provider(w):
    for run in RUNS:
        code, printed = try_provider(
            w.s, lambda url: expect_in(w.sign_in(url, "ann"), "The sign-in works"), run.name,
            "--issuer", w.issuer, "--label", "Example University", "--client-id", run.name,
            "--auth", run.auth, *run.options,
            *(["--key", w.key.path] if run.auth == "private_key_jwt" else []))
        expect(code, 0, printed)
        expect_in(printed, w.redirect(run), f'sub = "{ACCOUNTS[0]["id"]}"')
        run.e = start_election(w.kim, f"Board {run.name}", run.name,
                               MEMBERS.replace("RUN", run.name), run.column, minimum=5)


def members_sign_in_and_vote_in_each_election(w):
    for run in RUNS:
        w.open_ballot(wait_open(run.e).url, "cleo")
        w.cast(0)
        vote(w.s, run.e.get()["origin"],
             {code_of(w.s, f"guest{i}@{run.name}.example"): i for i in range(4)})


def signing_in_on_another_device_shows_the_receipt(w):
    w.browser.say("Storage.clearDataForOrigin", origin=RUNS[2].e.get()["origin"],
                  storageTypes="all")
    w.open_ballot(RUNS[2].e.url, "cleo")
    w.browser.activate("start", "used")
    w.look("receipt")


def a_stranger_is_told_the_account_and_whom_to_contact(w):
    expect_in(w.sign_in(RUNS[0].e.url, "stranger"), "not on the list", f"stranger@{DOMAIN}",
              "kim@example.org")
    w.look("not-listed")
    w.check_accessibility()
    w.browser.reload()
    expect_in(w.browser.text(), "This page has expired")
    w.look("expired")


def a_cancelled_login_and_a_low_assurance_level_are_refused(w):
    expect_in(w.sign_in(RUNS[2].e.url, "ben", "#cancel"), "was cancelled")
    w.look("cancelled")
    expect_in(w.sign_in(RUNS[2].e.url, "ben"), "not secure enough")


def the_results_are_right_and_name_no_member(w):
    close(w.s, *(run.e for run in RUNS))
    for run in RUNS:
        options = run.e.get()["result"]["questions"][0]["options"]
        expect([option["votes"] for option in options], [3, 1, 1], f"the result of {run.name}")
        expect_in(w.s.fetch(run.e.get()["origin"] + "/result/").body.decode(),
                  f"localhost:{w.port}")
    w.browser.visit(RUNS[0].e.url)
    w.look("closed")
    w.s.wait_for("the last mail", lambda: not any(
        os.listdir(run.e.folder + "/private/outbox") for run in RUNS))
    w.s.halt()
    expect(files_with(w.s, w.secrets), ["private/signin/codes"], "files with a code")
    expect(files_with(w.s, ["EE600010199", "@" + DOMAIN]), ["private/members"],
           "files with an identifier")


ELECTIONS = [the_operator_adds_and_tests_each_provider, members_sign_in_and_vote_in_each_election,
             signing_in_on_another_device_shows_the_receipt,
             a_stranger_is_told_the_account_and_whom_to_contact]
