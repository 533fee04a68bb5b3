"""Resets the cluster between tests, and attaches the refused calls of a test to its failure."""

import contextlib
import os

import pytest

from .instance import Hsmlab, HsmlabError
from .units import SHARED, name_of, unit_of


def _attach(report, text):
    """The text goes into the failure itself, because --junitxml leaves out the other sections of a report."""
    if hasattr(report.longrepr, "addsection"):
        report.longrepr.addsection("hsmlab", text)
    else:
        report.longrepr = f"{report.longrepr}\n\n{text}"


class FreshCluster:
    """
    pytest sets up the fixtures of a test from the widest scope to the narrowest. The reset comes before all of them, and the checkpoint
    after those of the session. The keys of a session fixture therefore stay, even if a late test is the first to request it.
    A search is told of a unit before the unit's own fixtures, so that its calls are the same whether it runs alone or with the others.
    """

    def __init__(self, instance: Hsmlab):
        self.instance = instance
        self.needs_checkpoint = True
        # Whether the cluster may have changes that must not reach the next test.
        self.is_used = False
        # The class or module whose tests currently share the state.
        self.group = None
        self.is_in_run = bool(os.environ.get("HSMLAB_RUN"))
        # The current unit, until the surrounding run has been told of it.
        self.unannounced = None
        # Fixtures that outlive a test, but whose effects are not in the checkpoint. True if a reset has followed.
        self.is_undone = {}

    def pytest_runtest_setup(self, item):
        __tracebackhide__ = True
        unit = unit_of(item)
        if unit is self.group:
            return
        if self.is_used:
            self.instance("POST", "reset")
            self.is_used = False
            self.is_undone = dict.fromkeys(self.is_undone, True)
        self.group = None if unit is item else unit
        self.unannounced = unit if self.is_in_run else None

    def begin_use(self):
        __tracebackhide__ = True
        if self.needs_checkpoint:
            self.instance("POST", "checkpoint")
            self.needs_checkpoint = False
        self.is_used = True

    def announce(self):
        __tracebackhide__ = True
        if self.unannounced is not None:
            self.instance("POST", "test", {"name": name_of(self.unannounced)})
            self.unannounced = None

    @pytest.hookimpl(hookwrapper=True)
    def pytest_fixture_setup(self, fixturedef, request):
        is_shared = fixturedef.scope == "session" and not self.is_used
        # An exception in this hook would leave the fixture half set up. pytest_runtest_call tries again, and reports the failure.
        with contextlib.suppress(HsmlabError):
            self.begin_use()
            if self.unannounced in request.node.listchain():
                self.announce()
        if (yield).excinfo is not None:
            return
        if is_shared:
            self.is_used = False
            self.needs_checkpoint = True
        elif fixturedef.scope != "function":
            self.is_undone[fixturedef.argname] = False

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_call(self):
        __tracebackhide__ = True
        self.begin_use()
        self.announce()

    def reasons(self, item):
        try:
            summary = self.instance("GET", "refusals")["summary"].rstrip()
        except HsmlabError as error:
            return str(error)
        undone = [name for name in getattr(item, "fixturenames", []) if self.is_undone.get(name) and not name.startswith("_")]
        if not summary or not undone:
            return summary
        return (
            f"{summary}\n\nThe cluster was reset after these fixtures ran: {', '.join(undone)}. To keep their keys, "
            f'give them scope="session", or mark their class or module with {SHARED}.'
        )

    @pytest.hookimpl(hookwrapper=True, tryfirst=True)
    def pytest_runtest_makereport(self, item):
        report = (yield).get_result()
        reasons = self.reasons(item) if report.failed else ""
        if reasons and reasons not in str(report.longrepr):
            _attach(report, reasons)
