"""The real console in Chromium, with a mock of the API that has one finished election."""
import http.server
import json
import threading

from testlib import ROOT, read_text
from testlib.browsers.phones import ChromiumPhone

BUILT = f"{ROOT}/tally-server/hosted/console/web/built"
ELECTION = {"id": 1, "kind": "online", "revision": 1, "title": "Choir election", "name": "choir",
            "phase": "final", "zone": "UTC", "draft": {}, "problems": [], "ballots": 6,
            "members": 6}


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):  # noqa: N802
        body = self.server.files.get(self.path.partition("?")[0])
        self.send_response(404 if body is None else 200)
        self.send_header("Content-Type", "text/html; charset=utf-8" if self.path == "/" else
                         "application/json")
        self.end_headers()
        self.wfile.write((body or "").encode())

    def log_message(self, *_):
        pass


class MockConsole(http.server.ThreadingHTTPServer):
    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        parts = (line.split(" ", 1) for line in read_text(BUILT, "catalogues.txt").split("\n")[:-1])
        self.files = {"/": read_text(BUILT, "console.html"),
                      "/api/v1/server": json.dumps({"address": "kim@example.org", "methods": []}),
                      "/api/v1/elections/1/members": json.dumps({"members": [], "total": 0}),
                      **{f"/{name}.json": text for name, text in parts}}
        self.browser = None
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def show_result(self, result):
        """Returns the outcomes that the console shows for the API's `result`."""
        self.files["/api/v1/elections/1"] = json.dumps({**ELECTION, "result": result})
        if self.browser is None:
            self.browser = ChromiumPhone()
            self.browser.say("Page.enable")
            self.browser.say("Page.addScriptToEvaluateOnNewDocument",
                             source="""localStorage.setItem("token", '"mock"')""")
            self.browser.visit(f"http://127.0.0.1:{self.server_port}/#/elections/1")
        else:
            self.browser.reload()
        self.browser.wait("!!document.querySelector('#winners')")
        return self.browser.text("#winners")

    def __exit__(self, *error):
        if self.browser is not None:
            self.browser.__exit__(*error)
        self.shutdown()
        super().__exit__(*error)
