"""Writes BLT files, and counts them with `kalpis count` and with the crate stv-rs."""
import json
import os
import re
import shutil
import subprocess
import sys

from testlib import BUILD

STV_RS_VERSION = "0.5.1"


def count_command(path, *options):
    return [f"{BUILD}/kalpis", "count", str(path), *map(str, options)]


def recount(path, *options):
    return json.loads(subprocess.check_output(count_command(path, "--json", *options)))


def nickname(option):
    return "c" + chr(ord("a") + option // 26) + chr(ord("a") + option % 26)


def blt(papers, options, seats, tie_order=()):
    """A paper is a number of ballots, and their ranking.  Only stv-rs reads a tie order."""
    names = [nickname(o) for o in range(options)]
    ballots = (" ".join([str(n), *(names[o] for o in order), "0"]) for n, *order in papers)
    tie = [f"[tie {' '.join(map(nickname, tie_order))}]"] if tie_order else []
    return "\n".join([f"{options} {seats}", f"[nick {' '.join(names)}]", *tie, *ballots,
                      "0", *(f'"{name}"' for name in names), '"Title"', ""])


def find_stv_rs():
    """From $STV_RS or the PATH, or else built once with cargo.  None if that is not possible."""
    root = os.path.abspath(f"{BUILD}/stv-rs")
    path = os.environ.get("STV_RS") or shutil.which("stv-rs") or f"{root}/bin/stv-rs"
    cargo = shutil.which("cargo") or shutil.which(os.path.expanduser("~/.cargo/bin/cargo"))
    if not os.path.exists(path) and cargo:
        subprocess.run([cargo, "install", "--quiet", "--locked", "--root", root, "--version",
                        STV_RS_VERSION, "stv-rs"], stdout=sys.stderr, check=False)
    return path if os.path.exists(path) else None


def stv_rs_command(program, path, arithmetic):
    return [program, "--arithmetic", arithmetic, "--input", str(path), "meek", "--parallel=no"]


def stv_rs_winners(transcript):
    return set(re.findall(r"^Action: Elect(?: remaining)?: (\w+)", transcript, re.MULTILINE))
