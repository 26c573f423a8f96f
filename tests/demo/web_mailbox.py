"""
web_mailbox.py: the page of `make demo-web`, with its guide, its mail and the simulated votes.
"""
import html
import http.server
import json
import re
import time

from testlib.servers import coop   # the sample election of a housing co-operative

OTHER_MAILS_SHOWN = 100
PAGE = """<!doctype html><html lang="en"><meta charset="utf-8"><title>Kalpis demo</title>
<meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">
<style>
:root { color-scheme: light dark; font: 1rem/1.45 system-ui, sans-serif; }
body { max-width: 48rem; margin: 0 auto; padding: 0 1rem 3rem; overflow-wrap: anywhere; }
section { border: 1px solid #8888; border-radius: 8px; margin: 1rem 0; padding: 0 1rem 1rem; }
section > p.mail { white-space: pre-wrap; margin-bottom: 0; }
button { font: inherit; min-height: 44px; padding: 0 1rem; }
textarea { box-sizing: border-box; width: 100%; white-space: pre; overflow-wrap: normal; }
summary { cursor: pointer; padding: .5rem 0; }
table { margin-bottom: 1rem; min-width: min(100%, 24rem); }
caption { text-align: start; font-weight: 600; }
td + td { text-align: end; padding-inline-start: 2rem; }
</style>
<main><h1>Kalpis demo</h1>
<p>A complete Kalpis server is running on this computer. All its mail appears on this page, and none
is really sent. Keep this tab open: it updates by itself.
<ol><li><a href="CONSOLE" target="_blank">Open the organiser's console</a>, and log in with any
email address, such as you@example.org. The login link arrives below.
<li>Create an election. Paste your own member list, or the sample below.
<li>Start it. You vote with your own address if it is in the list. <strong>All other members and
trustees are simulated:</strong> they really vote, at random. From the 20th member on, every tenth
one stays away, so that you can try reminders and new links.
<li>Once you have voted, skip to the closing time here, and compare the result with the plain count.
<li>To be one or more trustees yourself, first ask for a login link with each of their addresses.
Choose a closing time a few minutes ahead. If you have already skipped ahead, restart the demo.
</ol><p>To chair a meeting instead, open the <a href="/hall" target="_blank">meeting hall</a>.
<details><summary>Sample member list, as messy as a real one</summary>
<p><button onclick="const t = document.querySelector('textarea'); t.select();
  navigator.clipboard.writeText(t.value).then(() => this.nextSibling.textContent = ' Copied.')"
>Copy the list</button><span role="status"></span><div id="list"></div></details>
<p id="ended" role="alert"></p><div id="clock"></div><div id="elections"></div>
<h2>Your mail</h2><div id="own"></div>
<details><summary>Mail to other people</summary><div id="others"></div></details></main>
<script>
const shown = {};
async function update() {
  try {
    for (const [id, part] of Object.entries(await (await fetch("/parts")).json()))
      if (shown[id] !== part) document.getElementById(id).innerHTML = shown[id] = part;
  } catch {
    return void (ended.textContent = "The demo has ended. To start it again, run: make demo-web");
  }
  setTimeout(update, 1000);
}
function skip(button) {
  button.disabled = true;
  fetch("/skip", { method: "POST", body: button.value });
}
update();
</script>"""


def sample_list(own_address):
    """60 members, as copied from a spreadsheet, among rows that are not members."""
    rows = [[f"{coop.ORGANISATION}: members"], [], ["No.", "Name", "E-mail", "Phone"],
            [1, "Kim Organiser", own_address, "555 0100"]]
    for i, name in enumerate(coop.names(59), 1):
        address = f"flat{i}@example.org"
        address = {7: f" {address.upper()} ", 12: f"{name} <{address}>", 23: "",
                   31: address.replace("@", " at "), 40: f"mailto:{address}",
                   44: "the.family@example.org", 45: "the.family@example.org"}.get(i, address)
        rows += [[i + 1, name, address, f"555 {100 + i:04}"]] + [[]] * (i == 29)
    return "".join("\t".join(map(str, row)) + "\n" for row in [*rows, ["Total", 60]])


def linked(text):
    """Only the demo's own addresses become links."""
    parts = re.split(r"(http://[a-z0-9-]+\.localhost:\d+(?:/\S*[\w/=-]|/)?)", text)
    return "".join(f'<a target="_blank" href="{p}">{p}</a>' if i % 2 else p
                   for i, p in enumerate(map(html.escape, parts)))


def show_body(mail):
    """The HTML comes from the demo's own server, which has escaped all text."""
    if not mail.html:
        return f'<p class="mail">{linked(mail.text)}</p>'
    body = re.search(r"<body[^>]*>(.*)</body>", mail.html, re.S)[1]
    return body.replace("<a ", '<a target="_blank" ').replace("<h1", "<h4").replace("h1>", "h4>")


def show_mails(mails):
    return "".join(f'<section><h3>{html.escape(m.subject)}</h3><small>To: {html.escape(m.to)}'
                   f'</small>{show_body(m)}</section>'
                   for m in reversed(mails)) or "<p>None yet."


def show_count(count):
    tables = {}
    for (contest, title, _, name), number in list(count.votes.items()):
        tables.setdefault((contest, title), []).append(
            f"<tr><td>{html.escape(name)}<td>{number}")
    return "".join(f"<table><caption>{html.escape(title)}</caption>{''.join(rows)}</table>"
                   for (_, title), rows in tables.items())


def show_election(e, is_skipping):
    phase = e.known.get("phase")
    out = [f"<section><h2>{html.escape(e.known.get('title', e.origin))}</h2>"]
    if phase in ("signing", "ceremony", "enrolment") and (lines := e.trustee_lines()):
        out.append("<p>If you are a trustee, your page asks for these lines from the simulated "
                   f"trustees:</p><p class=mail>{html.escape(chr(10).join(lines))}</p>")
    out.append(f"<p>Simulated members who have voted: {e.count.ballots}. Still to vote: "
               f"{len(e.links)}. Staying away: {len(e.absent)}.")
    out += [f"<p>A simulated member could not vote: {html.escape(f)}" for f in e.failures[-3:]]
    if e.trouble:
        out.append(f"<p>A simulated trustee will try again: {html.escape(e.trouble)}")
    if e.count.ballots:
        out.append("<p><strong>Their plain count.</strong> Add your own vote to get the result. "
                   "Rankings appear as first choices, and weights are not applied.</p>" +
                   show_count(e.count))
    if e.has_real_trustee:
        out.append("<p>Your trustee page goes by this computer's clock, so it does not count "
                   "before the real closing time. After a skip, only simulated trustees can.</p>")
    if phase == "open" and e.has_real_trustee and len(e.tokens) < e.known["threshold"]:
        out.append("<p>They are too few, so this election cannot skip to its closing time.")
    elif phase in ("ready", "open"):
        state = " disabled" * bool(is_skipping or e.links)
        out.append(f'<button value="{e.origin}" onclick="skip(this)"{state}>Skip to the '
                   f'{"opening" if phase == "ready" else "closing"} time</button>')
    elif phase == "final":
        out.append(f'<a target="_blank" href="{e.origin}/result/">Open the result page</a>')
    elif phase in ("closed", "counting"):
        out.append("<p>Voting has closed, and the votes are being counted.")
    elif phase in ("cancelled", "failed"):
        out.append("<p>This election has ended without a result.")
    return "".join(out) + "</section>"


def parts(demo):
    mails, own = list(demo.mails), list(demo.own)
    now = time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime(demo.now()))
    return {
        "list": '<textarea rows="10" readonly aria-label="Sample member list">' +
                html.escape(sample_list(own[0] if own else "you@example.org")) + "</textarea>",
        "clock": f"<p>The demo's clock is now at {now}. Choose later times for another election."
                 * (demo.shift > 0) + "".join(f"<p>{html.escape(n)}" for n in demo.notes[-3:]),
        "elections": "".join(show_election(e, demo.skip is not None)
                             for e in reversed(list(demo.elections.values()))),
        "own": show_mails([m for m in mails if m.to in own]),
        "others": show_mails([m for m in mails if m.to not in own][-OTHER_MAILS_SHOWN:])}


def server(demo, port):
    """It answers only its own page, so other web sites can neither read mail nor move the clock."""
    hosts = (f"localhost:{port}", f"127.0.0.1:{port}")

    class Handler(http.server.BaseHTTPRequestHandler):
        def answer(self, status, kind="text/plain", text=""):
            self.send_response(status)
            self.send_header("Content-Type", f"{kind}; charset=utf-8")
            self.end_headers()
            self.wfile.write(text.encode())

        def do_GET(self):
            if self.headers["Host"] not in hosts or self.path not in ("/", "/parts", "/hall"):
                self.answer(404)
            elif self.path == "/hall":
                self.answer(200, "text/html", demo.hall.page())
            elif self.path == "/":
                self.answer(200, "text/html", PAGE.replace("CONSOLE", demo.console))
            else:
                self.answer(200, "application/json", json.dumps(parts(demo)))

        def do_POST(self):
            if self.headers["Origin"] not in [f"http://{host}" for host in hosts]:
                return self.answer(403)
            origin = self.rfile.read(min(int(self.headers["Content-Length"] or 0), 100)).decode()
            demo.skip = demo.elections.get(origin)
            return self.answer(204)

        def log_message(self, *_):
            pass

    return http.server.ThreadingHTTPServer(("127.0.0.1", port), Handler)
