"""
server_cases.py: what the supervisor's tests share: the API's operations, and a complete draft.
"""
import re
import time

import yaml

from testlib import ROOT

SPEC = f"{ROOT}/docs/spec/openapi.yaml"
MEMBERS = b"Name,Email\n" + b"".join(b"Member %d,member%d@example.com\n" % (i, i)
                                     for i in range(1, 13))


def operations():
    """Each API operation as (method, path with {placeholders}, whether it needs a token)."""
    with open(SPEC) as f:
        spec = yaml.load(f, getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    return [(method.upper(), path, operation.get("security") != [])
            for path, item in spec["paths"].items()
            for method, operation in item.items() if method != "parameters"]


def fill(path, election):
    return re.sub(r"\{\w+\}", "form.xlsx", path.replace("{id}", str(election)))


def ready_draft(organiser, title, **more):
    """An election that can start, and closes in two hours."""
    e = organiser.create()
    e.put("/draft", {
        "title": title, "organisation": "Alder Reach", "contact": organiser.address, "zone": "UTC",
        "closes": time.strftime("%Y-%m-%dT%H:%M", time.gmtime(organiser.server.now() + 7200)),
        "key": {"holder": "server"}, "questions": [{"kind": "motion", "text": "Raise the fee?"}],
        **more})
    e.put("/files/members?name=members.csv", MEMBERS)
    return e
