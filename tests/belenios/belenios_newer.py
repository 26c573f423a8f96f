"""
belenios_newer.py: runs elections with belenios-tool 3.0, whose commands differ from those of 2.0,
and forges copies of their archives.

BELENIOS_TOOL_3 names that program, or a script that starts it. It is in Debian 13 but not in Debian
12 (docs/check/belenios.md, "Versions").
"""
import json
import os
import shutil
import subprocess

from testlib import read_text
import belenios as bel
import belenios_mutants as mutants


HERE = os.path.dirname(os.path.abspath(__file__))


def vector_path(name):
    return os.path.join(HERE, "..", "vectors", "belenios", "newer", name)


def program():
    """The path of belenios-tool 3, or None if it is not installed."""
    path = shutil.which(os.environ.get("BELENIOS_TOOL_3") or "belenios-tool")
    if path is None:
        return None
    done = subprocess.run([path, "--version"], stdout=subprocess.PIPE, check=False, text=True)
    return path if done.returncode == 0 and done.stdout.startswith("3.") else None


class Election(bel.Election):
    """The caller must set the attribute `program`."""

    choice_option = "--choice"

    def read_codes(self):
        return list(json.loads(bel.read_text(self.folder, "codes")).values())

    def pedersen(self, on):   # threshold key generation; `on` has the shared options
        least, all_of_them = self.threshold
        key = ["setup", "generate-trustee-key-threshold", *on]
        contexts = [f"{i}/{least}/{all_of_them}" for i in range(1, all_of_them + 1)]
        names = self.names = [self.run(*key, "--threshold-context", c, "--step", "1").strip()
                              for c in contexts]
        certs = "".join(bel.read_text(self.folder, n + ".cert") for n in names)
        bel.write_text(certs, self.folder, "certs.jsons")
        key += ["--certs", "certs.jsons"]
        self.run(*key, "--step", "2")
        dealt = "".join(self.run(*key, "--threshold-context", c, "--key", n + ".key", "--step", "3")
                        for c, n in zip(contexts, names))
        bel.write_text(dealt, self.folder, "polynomials.jsons")
        self.run(*key, "--step", "4", "--polynomials", "polynomials.jsons")
        out = "".join(self.run(*key, "--key", n + ".key", "--step", "5",
                               stdin=bel.read_text(self.folder, n + ".vinput")) for n in names)
        out = self.run(*key, "--step", "6", "--polynomials", "polynomials.jsons", stdin=out)
        bel.write_text(out, self.folder, "threshold.json")

    def threshold_names(self):
        return self.names


# --- forged archives ----------------------------------------------------------------------------

class StoredSecrets:
    """The secrets of a stored election, from the JSON file next to its archive."""

    def __init__(self, path):
        kept = json.loads(read_text(path))
        self.uuid, self.codes, self.kept_seeds = kept["uuid"], kept["codes"], kept["seeds"]

    def seeds(self):
        return self.kept_seeds


class Forge(mutants.Forge):
    """Adapts the forger to 3.0, which derives keys differently and has more trustee signatures."""

    def secret(self, voter):
        text = f"derive_credential|{self.e.uuid}|%d|{self.e.codes[voter]}"
        return (mutants.number(text % 0) << 256 | mutants.number(text % 1)) % mutants.Q

    def settle(self):   # renews the certificates' contexts and signatures after a change
        item = self.pedersen()
        certs = item["certs"]
        for i, cert in enumerate(certs):
            parsed = json.loads(cert["message"])
            context = dict(parsed["context"], size=len(certs), threshold=item["threshold"],
                           index=i + 1)
            if context != parsed["context"]:
                message = bel.dumps(dict(parsed, context=context)).decode()
                certs[i] = {"message": message, "signature": self.sigmsg(cert, message)}
        self.sign_together()

    def sigmsg(self, cert, message):
        return mutants.schnorr(self.signing_key(cert), f"sigmsg|{message}|")

    def sign_together(self):
        item = self.pedersen()
        for i, cert in enumerate(item["certs"]):
            coefexps = json.loads(item["coefexps"][i]["message"])["coefexps"]
            text = bel.dumps({"certs": item["certs"], "coefexps": coefexps}).decode()
            item["signatures"][i] = self.sigmsg(cert, "certs_sig|" + text)
            key = item["verification_keys"][i]
            key["signature"] = self.sigmsg(cert, key["public_key"])


# Mutants of fields that 2.0 lacks: (name, the expected "check/reason", function that builds it).
NEWER = []


def mutant(name, blames):
    def keep(mutate):
        def build(f):
            mutate(f)
            return f.build()
        NEWER.append((name, blames, build))
        return mutate
    return keep


def another_context(f, **wrong):
    """Changes the context in one certificate, and renews all signatures over it."""
    cert = f.pedersen()["certs"][1]
    parsed = json.loads(cert["message"])
    parsed["context"].update(wrong)
    cert["message"] = bel.dumps(parsed).decode()
    cert["signature"] = f.sigmsg(cert, cert["message"])
    f.sign_together()


@mutant("newer: a certificate for another place", "pedersen/election")
def _(f):
    another_context(f, index=3)


@mutant("newer: a certificate for another threshold", "pedersen/election")
def _(f):
    another_context(f, threshold=1)


@mutant("newer: a certificate for another group", "trustees/election")
def _(f):
    another_context(f, group="Ed25519")


@mutant("newer: a signature of all certificates", "pedersen/signature")
def _(f):
    mutants.plus(f.pedersen()["signatures"][2], "response")


@mutant("newer: signatures of all certificates change places", "pedersen/signature")
def _(f):
    f.pedersen()["signatures"].reverse()


@mutant("newer: a signature of a key", "pedersen/signature")
def _(f):
    mutants.plus(f.pedersen()["verification_keys"][0]["signature"], "challenge")
