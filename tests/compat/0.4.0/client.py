"""
client.py PORT TOKEN COMMAND ARGUMENT...: an API client written for release 0.4.0.  Do not edit it.

It talks to a server on localhost, and prints JSON.  Each public function is a command.
"""
import http.client
import json
import sys

PORT, TOKEN, COMMAND, *ARGUMENTS = sys.argv[1:]
headers = {"Host": f"console.localhost:{PORT}", "Authorization": f"Bearer {TOKEN}"}


def _call(method, path, body=None, status=200):
    connection, sent = http.client.HTTPConnection("127.0.0.1", int(PORT), timeout=300), {}
    if isinstance(body, dict):
        body, sent = json.dumps(body), {"Content-Type": "application/json"}
    connection.request(method, "/api/v1/elections" + path, body, {**headers, **sent})
    response = connection.getresponse()
    content = response.read()
    if response.status != status:
        sys.exit(f"{method} {path}: {response.status} instead of {status}: {content[:500]}")
    if "ETag" in response.headers:
        headers["If-Match"] = response.headers["ETag"]
    return json.loads(content) if "json" in response.headers["Content-Type"] else content.decode()


def create(draft, members):
    """Keeps every row that the server asks about."""
    number = _call("POST", "", {"kind": "election"}, 201)["id"]
    _call("PUT", f"/{number}/draft", json.loads(draft))
    doubts = _call("PUT", f"/{number}/files/members", members.encode())["doubts"]
    _call("PUT", f"/{number}/findings",
          {"rows": [{"rows": d["rows"], "choice": "keep"} for d in doubts if d["is_open"]]})
    return number


def order(number, name):
    _call("GET", f"/{number}")
    return _call("POST", f"/{number}/orders", {"order": name}, 202)


def read(number):
    election = _call("GET", f"/{number}")
    paths = {"draft": ["findings", "rows"], "open": ["members"],
             "final": ["downloads/result.csv"]}[election["phase"]]
    return {"election": election, **{path: _call("GET", f"/{number}/{path}") for path in paths}}


json.dump({"create": create, "order": order, "read": read}[COMMAND](*ARGUMENTS), sys.stdout)
