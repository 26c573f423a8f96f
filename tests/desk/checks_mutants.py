"""
checks_mutants.py COMPILER...: removes each row of common/desk/checks.c in turn, links the program
that it concerns in a copy of $BUILD, and expects a scenario to fail.
"""
import os
import pathlib
import re
import subprocess
import sys
import tempfile

BUILD = os.environ["BUILD"]
TABLE = pathlib.Path("common/desk/checks.c").read_text()
ROW = r"\t\[(\w+)\] = \w+,\n"
# The start of a row's name, the program below $BUILD that makes the check, and its test, unless
# that is the program itself.
TESTED_BY = {"TRUSTEE": ("tests/unit/join/test_transport_checks", None),
             "OFFICER_REVIEWS": ("tests/unit/join/test_officer_review", None),
             "OFFICER": ("cheap/tally-officer", "tests/desk/test_transports"),
             "KIOSK": ("cheap/voter-client", "tests/desk/test_transports")}


def link_command(program):
    library = f"{BUILD}/lib/libkcommon.a"
    commands = subprocess.check_output(
        ["make", "-n", "V=1", f"BUILD={BUILD}", "-W", library, f"{BUILD}/{program}"], text=True)
    return next(line for line in commands.splitlines() if f"-o {BUILD}/{program} " in line)


def failing_case(table, name):
    """The first case that fails with this table, or None."""
    program, test = next(how for start, how in TESTED_BY.items() if name.startswith(start))
    with tempfile.TemporaryDirectory(dir=BUILD) as copy:
        subprocess.run(["cp", "-al", *(f"{BUILD}/{name}" for name in ("cheap", "share", "tests")),
                        copy], check=True)
        os.remove(f"{copy}/{program}")
        subprocess.run([*sys.argv[1:], "-x", "c", "-c", "-o", f"{copy}/checks.o", "-"],
                       input=table, text=True, check=True)
        subprocess.run(link_command(program).replace(
            f"-o {BUILD}/{program} ", f"-o {copy}/{program} {copy}/checks.o "),
            shell=True, check=True)
        done = subprocess.run(["tests/run", test or f"{copy}/{program}"], text=True, check=False,
                              capture_output=True, env={**os.environ, "BUILD": copy})
    case = re.search(r"FAILED  \] ([a-z]\w+)", done.stdout)
    if done.returncode != 0 and not case:
        sys.exit(done.stdout + done.stderr)
    return case and case[1]


def main():
    for name in "TRUSTEE", "OFFICER_REVIEWS", "KIOSK":
        if case := failing_case(TABLE, name):
            sys.exit(f"{case} fails without a mutation")
    rows, survivors = list(re.finditer(ROW, TABLE)), 0
    for row in rows:
        case = failing_case(TABLE.replace(row[0], f"\t[{row[1]}] = 0,\n"), row[1])
        survivors += case is None
        print(f"{row[1]}: {case or 'SURVIVED'}", flush=True)
    print(f"{len(rows)} mutants, {survivors} survived")
    return survivors > 0 or not rows


sys.exit(main())
