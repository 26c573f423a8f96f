"""waiting.py: waits for another process by polling, with a time limit."""
import contextlib
import time

TIMEOUT_S = 300   # generous, because tests must pass on a busy machine


def polling(what, timeout_s=TIMEOUT_S, pause_s=0.1):
    """
    `for _ in polling(what):` repeats its body, with pauses that grow to pause_s, until the body
    leaves the loop.  At the time limit it raises AssertionError.  `what` is a text, or a function
    that describes the state at that moment.
    """
    deadline, pause = time.monotonic() + timeout_s, min(0.02, pause_s)
    yield
    while time.monotonic() < deadline:
        time.sleep(pause)
        pause = min(1.5 * pause, pause_s)
        yield
    raise AssertionError(f"timed out waiting for {what() if callable(what) else what}")


def wait_for(what, condition, timeout_s=TIMEOUT_S, pause_s=0.1, ignoring=()):
    """Returns the first true value of condition().  The exceptions in `ignoring` count as false."""
    for _ in polling(what, timeout_s, pause_s):
        with contextlib.suppress(*ignoring):
            if value := condition():
                return value
