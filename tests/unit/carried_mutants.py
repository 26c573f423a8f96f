"""
carried_mutants.py COMPILER... -- OBJECTS...: removes "carried by a restore" from each row of the
table of files in turn, and expects a case of test_carried to fail.  It is linked once, with a
writable table.
"""
import itertools
import os
import pathlib
import re
import subprocess
import sys
import tempfile

HEADER = """#define FILES_TABLE DECLARED_TABLE
#include "tally-server/hosted/election/state/files.h"
#undef FILES_TABLE
#include <stdlib.h>
"""
MUTATOR = """__attribute__((constructor)) static void mutate(void)
{
    const unsigned int carried = %s;
    long left = strtol(getenv("MUTANT"), NULL, 10);

    for (struct files_row *row = FILES_TABLE; row->path != NULL; row++)
        if ((row->flags & carried) != 0 && --left == 0) {
            row->flags &= ~carried;
            fprintf(stderr, "mutant: %%s\\n", row->path);
        }
}
"""


def build(program):
    table = pathlib.Path("tally-server/hosted/election/state/files.c").read_text()
    flags = " | ".join(sorted(set(re.findall(r"\bCARRIED\w*", table))))
    source = program.with_suffix(".c")
    source.write_text(HEADER + re.sub(r"const (?=struct files_row FILES_TABLE)", "", table) +
                      MUTATOR % flags)
    subprocess.run([source if word == "--" else word for word in sys.argv[1:]] + ["-o", program],
                   check=True)


def main(folder):
    """The last run, after all the rows, has no mutation and must pass."""
    build(program := pathlib.Path(folder, "test_carried"))
    survivors = 0
    for number in itertools.count(1):
        done = subprocess.run([program], env={**os.environ, "MUTANT": str(number)}, text=True,
                              capture_output=True, check=False, timeout=600)
        if not (row := re.search("mutant: (.*)", done.stderr)):
            break
        case = re.search(r"FAILED  \] (\w+)\n", done.stdout + done.stderr)
        survivors += not case
        print(f"{row[1]}: {case[1] if case else 'SURVIVED'}")
    if done.returncode != 0:
        sys.exit(f"The test fails without a mutation:\n{done.stderr}")
    print(f"{number - 1} mutants, {survivors} survived")
    return survivors > 0 or number == 1


with tempfile.TemporaryDirectory() as scratch:
    sys.exit(main(scratch))
