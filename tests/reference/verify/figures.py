"""
Finds discrepancies between the kiosks' close-of-poll reports and the chain (protocol.md 7.10,
10.3). They prove nothing, so they are listed without changing the verdict.
"""
from .rules import P_FINAL


def figures(state):
    """The discrepancies as in `voter-observer verify --json`, the ballot total first."""
    if state.phase != P_FINAL:                 # a kiosk may still report
        return []
    closings, kiosks, out = state.closings, len(state.kiosks), []
    cast = sum(c[0] for c in closings.values())
    if cast != state.ballots if len(closings) == kiosks else cast > state.ballots:
        out.append({"of": "ballots", "said": cast, "found": state.ballots})
    if len(closings) != kiosks:
        out.append({"of": "closings", "said": len(closings), "found": kiosks})
    for kiosk, closing in sorted(closings.items()):
        tests = state.tests_of.get(kiosk, 0)
        if closing[1] != tests:
            out.append({"of": "tests", "said": closing[1], "found": tests, "kiosk": kiosk})
    return out


def words(figure):   # one discrepancy as text
    if figure["of"] == "tests":
        what = f"tests of kiosk {figure['kiosk']}"
    else:
        what = {"ballots": "ballots cast at kiosks",
                "closings": "kiosks that signed their closing"}[figure["of"]]
    return f"{what}: {figure['said']} said, {figure['found']} on the chain"
