"""Resets the cluster between tests, and attaches the refused calls of a test to its failure."""

import contextlib

import pytest

from .instance import Hsmlab, HsmlabError

SHARED = "hsmlab_shared"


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
    """

    def __init__(self, instance: Hsmlab):
        self.instance = instance
        self.needs_checkpoint = True
        # Whether the cluster may have changes that must not reach the next test.
        self.is_used = False
        # The class or module whose tests currently share the state.
        self.group = None
        # Fixtures that outlive a test, but whose effects are not in the checkpoint. True if a reset has followed.
        self.is_undone = {}

    def pytest_runtest_setup(self, item):
        __tracebackhide__ = True
        group = next((node for node, _ in item.iter_markers_with_node(SHARED)), None)
        if self.is_used and (group is None or group is not self.group):
            self.instance("POST", "reset")
            self.is_used = False
            self.is_undone = dict.fromkeys(self.is_undone, True)
        self.group = group

    def begin_use(self):
        __tracebackhide__ = True
        if self.needs_checkpoint:
            self.instance("POST", "checkpoint")
            self.needs_checkpoint = False
        self.is_used = True

    @pytest.hookimpl(hookwrapper=True)
    def pytest_fixture_setup(self, fixturedef):
        is_shared = fixturedef.scope == "session" and not self.is_used
        # An exception in this hook would leave the fixture half set up. pytest_runtest_call tries again, and reports the failure.
        with contextlib.suppress(HsmlabError):
            self.begin_use()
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
