"""
drawing.py: a Hypothesis state machine that draws plans: a draft's options, and the steps to take.

A plan is drawn before it runs.  Its seed therefore gives the same steps whatever the server's
timing, and plans can run in parallel, be stored, and be edited.  A step is the more likely, the
less often earlier plans had it after the steps so far.
"""
import collections
import contextlib
import inspect
import itertools
import random

import hypothesis
from hypothesis import stateful, strategies as st

import meeting_steps  # noqa: F401
from model import OPTIONS, allowed, first_stage
from steps import STEPS

STEPS_MIN, STEPS_MAX = 7, 13
MEETING_EVERY = 5
PAUSES_S = [None, None, 0, 0.5]   # None waits until the step before has taken effect
NEW_PAIR = 6   # how much a step's weight grows for each pair that no plan has had


class Enough(BaseException):
    """Ends the search, which Hypothesis would treat as a failure if this were an Exception."""


class Planner(stateful.RuleBasedStateMachine):
    def __init__(self, take, met, is_meeting):
        super().__init__()
        self.take, self.met, self.options, self.steps, self.stage = take, met, [], [], None
        self.is_meeting = is_meeting

    @stateful.initialize(wanted=st.tuples(*(st.booleans() for _ in OPTIONS)))
    def draft(self, wanted):
        self.options = allowed(list(itertools.compress(OPTIONS, wanted)))
        if self.is_meeting:
            self.options = ["meeting"]
        self.stage = first_stage(self.options)

    def allows(self, step):
        taken = [name for name, *_ in self.steps]
        return (self.stage in step.stages and step.needs <= {*self.options, *taken} and
                taken.count(step.__name__) < step.most and len(taken) >= step.earliest)

    def weight(self, step):
        earlier = {name for name, *_ in self.steps}
        return step.weight + NEW_PAIR * sum(8 ** -self.met[name, step.__name__]
                                            for name in sorted(earlier))

    @stateful.rule(number=st.integers(0, 2 ** 16))
    def step(self, number):
        """One rule and one number for all steps.  Hypothesis's rules cannot be given weights, and
        the kind of value that it draws next must not depend on earlier plans."""
        if steps := list(filter(self.allows, STEPS.values())):
            chance = random.Random(f"{number} {self.options} {self.steps}")
            step, = chance.choices(steps, list(map(self.weight, steps)))
            values = {name: chance.choice(p.default)
                      for name, p in inspect.signature(step).parameters.items() if name != "life"}
            pause = chance.choice(PAUSES_S) if step.can_hurry else None
            self.steps.append([step.__name__, values, pause])
            self.stage = step.leads_to or self.stage
            if self.stage == "held" and "held" not in self.options:
                self.stage = "published"

    def teardown(self):
        self.take({"options": self.options, "steps": self.steps})


def draw(seed, count):
    """The first plans of this seed.  Hypothesis also tries short plans and small variations of
    earlier ones, which are not worth an election."""
    plans, seen, met = [], set(), collections.Counter()

    def take(plan):
        names = tuple(name for name, *_ in plan["steps"])
        runs = {names[i:i + 6] for i in range(len(names) - 5)}
        if len(set(names)) >= STEPS_MIN and seen.isdisjoint(runs):
            seen.update(runs)
            met.update(set(itertools.combinations(names, 2)))
            plans.append(plan)
        if len(plans) >= count:
            raise Enough

    with contextlib.suppress(Enough):
        stateful.run_state_machine_as_test(
            hypothesis.seed(seed)(
                lambda: Planner(take, met, (len(plans) + 1) % MEETING_EVERY == 0)),
            settings=hypothesis.settings(
                max_examples=10 ** 6, stateful_step_count=STEPS_MAX, database=None, deadline=None,
                phases=[hypothesis.Phase.generate],
                suppress_health_check=list(hypothesis.HealthCheck)))
    return plans


def possible_pairs():
    """Each (a, b) for which the election's stages allow b at some time after a."""
    def stages_after(step):
        stages = {step.leads_to} if step.leads_to else set(step.stages)
        for _ in STEPS:
            stages |= {s.leads_to for s in STEPS.values() if stages.intersection(s.stages)}
        return stages

    return {(a, b) for a, b in itertools.product(STEPS, STEPS)
            if stages_after(STEPS[a]).intersection(STEPS[b].stages) and
            (a != b or STEPS[a].most > 1)}
