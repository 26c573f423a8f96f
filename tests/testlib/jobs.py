"""
jobs.py: divides a long program into jobs, which tests/run-full runs and repeats separately.

tests/run-full asks only a program whose own text mentions --list-jobs.
"""
import sys


def answer_list_jobs(jobs):
    """With --list-jobs, prints the arguments of each job and exits."""
    if sys.argv[1:] == ["--list-jobs"]:
        print(*jobs, sep="\n")
        sys.exit(0)


def chosen_jobs(names):
    """The names that the arguments select, or all.  An argument is a name, or a part of some."""
    answer_list_jobs(names)
    chosen = set()
    for word in sys.argv[1:] or [""]:
        matches = [word] if word in names else [name for name in names if word in name]
        if not matches:
            sys.exit(f"No job is named {word}.  Try --list-jobs.")
        chosen.update(matches)
    return [name for name in names if name in chosen]


def chosen_cases(*cases):
    """(name, function) for each of these functions that the arguments select."""
    by_name = {case.__name__: case for case in cases}
    return [(name, by_name[name]) for name in chosen_jobs(by_name)]
