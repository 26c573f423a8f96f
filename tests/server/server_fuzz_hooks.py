"""
server_fuzz_hooks.py: for Schemathesis in full_server_fuzz.  Random numbers would rarely name an
election or its revision, so valid ones are replaced by the real ones.
"""
import os
import re

import schemathesis

revision = os.environ["REVISION"]


@schemathesis.hook
def before_call(context, case, **_):
    if re.fullmatch("[1-9][0-9]*", str((case.path_parameters or {}).get("id"))):
        case.path_parameters["id"] = int(os.environ["ELECTION"])
    # In its coverage phase, Schemathesis sends its valid revision without the quotes.
    if re.fullmatch('"[0-9]{1,15}"|0', str((case.headers or {}).get("If-Match"))):
        case.headers["If-Match"] = revision


@schemathesis.hook
def after_call(context, case, response):
    global revision
    if (case.path_parameters or {}).get("id") == int(os.environ["ELECTION"]):
        revision = response.headers.get("etag", [revision])[0]
