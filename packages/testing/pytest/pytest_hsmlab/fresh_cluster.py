"""Resets the cluster between tests, reports the faults that hit no call, and attaches the refused calls of a test to its failure."""

import contextlib
import os

import pytest

from .instance import Hsmlab, HsmlabError, warn
from .layers import Fixture, Layers
from .units import name_of, unit_of

# The session fixtures of these modules need no checkpoint.
WITHOUT_EFFECT = {"_pytest.tmpdir", "pytest_hsmlab.plugin"}


def _attach(report, text):
    """The text goes into the failure itself, because --junitxml leaves out the other sections of a report."""
    if hasattr(report.longrepr, "addsection"):
        report.longrepr.addsection("hsmlab", text)
    else:
        report.longrepr = f"{report.longrepr}\n\n{text}"


def _has_other_parameter(fixture, item):
    parameters = getattr(getattr(item, "callspec", None), "params", {})
    name = fixture.definition.argname
    wanted, present = parameters.get(name), getattr(fixture.request, "param", None)
    if name not in getattr(item, "fixturenames", []) or wanted is present:
        return False
    try:
        # Older versions of pytest compare parameters by identity.
        return pytest.version_tuple < (8, 3) or not wanted == present
    except (ValueError, RuntimeError):
        return True


class FreshCluster:
    """
    pytest sets up the fixtures of a test from the widest scope to the narrowest. The reset comes before all of them, and `Layers` keeps the
    effects of those that outlive the test.
    A search is told of a unit before the unit's own fixtures, so that its calls are the same whether it runs alone or with the others.
    """

    def __init__(self, instance: Hsmlab):
        self.instance = instance
        self.layers = Layers(instance)
        # Whether the cluster may have changes that must not reach the next test.
        self.is_used = False
        # The revision at the start of that use, or after the last layer that was added during it.
        self.clean_revision = None
        # The class or module whose tests currently share the state.
        self.group = None
        self.is_in_run = bool(os.environ.get("HSMLAB_RUN"))
        # The current unit, until the surrounding run has been told of it.
        self.unannounced = None
        # The fixtures that outlive a test, by their definitions.
        self.fixtures = {}
        # Fixtures whose effects are mixed with other changes, and are therefore in no layer.
        self.unsaved = []
        # An exception in pytest_fixture_setup would leave the fixture half set up, so pytest_runtest_call raises it.
        self.failure = None
        self.next_item = None

    def pytest_runtest_setup(self, item):
        __tracebackhide__ = True
        unit = unit_of(item)
        if unit is self.group:
            return
        self.failure = None
        if not self.layers.stack:
            self.layers.push(None)
        while self.unsaved:
            self.unsaved.pop().tear_down()
        # pytest would do this later, when the test may already hold the values of fixtures in higher layers.
        for fixture in reversed(list(self.fixtures.values())):
            if _has_other_parameter(fixture, item):
                fixture.tear_down()
        while (ended := self.layers.lowest(lambda fixture: not fixture.is_alive)) is not None:
            self.is_used = True
            self.layers.drop_from(ended)
        if self.is_used:
            self.layers.restore()
            self.is_used = False
        self.group = None if unit is item else unit
        self.unannounced = unit if self.is_in_run else None

    def check_hits(self, query=""):
        __tracebackhide__ = True
        missed = self.instance("POST", f"missed-faults{query}")
        if missed["isFailure"]:
            pytest.fail(missed["summary"], pytrace=False)
        if missed["summary"]:
            warn(missed["summary"])

    def check_hits_at_end(self, fixture):
        """Any test in the scope of a fixture may hit its faults."""
        query = f"?slot={self.layers.stack[-1].slot}"
        fixture.request.addfinalizer(lambda: fixture.is_cut_short or self.check_hits(query))

    def revision(self):
        return self.instance("GET", "revision")["revision"]

    def begin_use(self):
        __tracebackhide__ = True
        if not self.is_used:
            self.is_used = True
            self.clean_revision = self.revision()

    def announce(self):
        __tracebackhide__ = True
        if self.unannounced is not None:
            self.instance("POST", "test", {"name": name_of(self.unannounced)})
            self.unannounced = None

    @contextlib.contextmanager
    def failing_later(self):
        try:
            yield
        except Exception as error:
            self.failure = self.failure or error

    def prepare(self, fixture):
        """Prepares the cluster for the set-up of a fixture. Returns the function that keeps its effects."""
        # This is true for getfixturevalue, and in the later tests of a shared group.
        is_during_use = self.is_used
        self.is_used = True
        # A session fixture that a late test requests must neither see nor keep the outage of that test's class.
        narrower = None if is_during_use else self.layers.lowest(lambda other: other.depth > fixture.depth)
        if narrower is not None:
            self.layers.restore(narrower - 1)
        before = self.revision()
        is_clean = not is_during_use or before == self.clean_revision
        self.clean_revision = before if is_clean and narrower is None else None

        def keep():
            after = self.revision()
            if after == before:
                if narrower is not None:
                    self.layers.restore()
                elif not is_during_use and fixture.request.scope == "session":
                    # The revision does not cover files, such as the settings of the configure tools.
                    self.layers.update_top()
            elif not is_clean:
                self.unsaved.append(fixture)
            elif narrower is not None:
                self.layers.replace_from(narrower, fixture)
                self.check_hits_at_end(fixture)
            else:
                self.layers.push(fixture)
                self.check_hits_at_end(fixture)
                self.clean_revision = after
            self.is_used = is_during_use

        return keep

    @pytest.hookimpl(hookwrapper=True)
    def pytest_fixture_setup(self, fixturedef, request):
        keep = None
        with self.failing_later():
            if isinstance(request.node, pytest.Item) or self.group in request.node.listchain():
                self.begin_use()
                self.announce()
            elif fixturedef.func.__module__ not in WITHOUT_EFFECT:
                fixture = self.fixtures[fixturedef] = Fixture(fixturedef, request)
                keep = self.prepare(fixture)
        if (yield).excinfo is None and keep is not None:
            with self.failing_later():
                # The fixture stays in this list if its checkpoint fails.
                self.unsaved.append(fixture)
                keep()
                self.unsaved.remove(fixture)

    def pytest_fixture_post_finalizer(self, fixturedef):
        if fixturedef in self.fixtures:
            self.fixtures.pop(fixturedef).is_alive = False

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_call(self):
        __tracebackhide__ = True
        if self.failure is not None:
            raise self.failure
        self.begin_use()
        self.announce()

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_protocol(self, nextitem):
        self.next_item = nextitem

    @pytest.hookimpl(tryfirst=True)
    def pytest_sessionfinish(self):
        """After -x or Ctrl-C, pytest ends the remaining fixtures in this hook, where a failed check of their faults would crash it."""
        for fixture in self.fixtures.values():
            fixture.is_cut_short = True

    def missed_after(self, item, report):
        """The tests of a shared group may hit each other's faults, so the last one reports them."""
        is_last = self.next_item is None or unit_of(self.next_item) is not unit_of(item)
        if report.when == "call" and is_last and not report.skipped:
            return self.instance("POST", "missed-faults")
        return {"summary": "", "isFailure": False}

    @pytest.hookimpl(hookwrapper=True, tryfirst=True)
    def pytest_runtest_makereport(self, item):
        report = (yield).get_result()
        try:
            missed = self.missed_after(item, report)
            refusals = self.instance("GET", "refusals")["summary"].rstrip() if report.failed else ""
        except HsmlabError as error:
            missed, refusals = {"summary": str(error), "isFailure": self.instance._has_exited()}, ""
        except (Exception, pytest.fail.Exception) as error:
            # An exception in this hook would end the whole session.
            missed, refusals = {"summary": f"hsmlab could not check this test, perhaps because of a mock: {error!r}", "isFailure": True}, ""
        text = f"{refusals}\n\n{missed['summary']}".strip()
        if not text or text in str(report.longrepr):
            return
        if report.failed:
            _attach(report, text)
        elif missed["isFailure"]:
            report.outcome, report.longrepr = "failed", text
        else:
            warn(text)
