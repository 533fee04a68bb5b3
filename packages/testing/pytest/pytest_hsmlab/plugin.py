"""The entry point for pytest. With --hsmlab, each process that runs tests starts one instance before it imports any of the suite."""

import contextlib
import os
import re
import sys

import pytest

from . import environment
from .botocore_patches import BOTOCORE_PATCHES
from .fresh_cluster import FreshCluster
from .guard import GUARD
from .instance import Hsmlab, HsmlabError, find_command
from .units import SHARED, name_of, unit_of

INSTANCE = pytest.StashKey[Hsmlab]()
START_FAILURE = pytest.StashKey[str]()
# Closes everything that the plug-in has started or changed, except the guard.
CLEANUP = pytest.StashKey[contextlib.ExitStack]()

# With these options, pytest runs no test and no fixture.
LISTINGS = ["collectonly", "help", "version", "markers", "showfixtures", "show_fixtures_per_test", "setupplan", "cacheshow"]
INSTANCE_FOLDER = re.compile(r"hsmlab-run-[0-9a-f]{12}")
NOT_ENABLED = "The fixture hsmlab needs the option --hsmlab. Run the tests that use hsmlab on their own: pytest --hsmlab {path}"


def pytest_addoption(parser):
    parser.getgroup("hsmlab").addoption("--hsmlab", action="store_true", help="give each test a fresh simulated CloudHSM cluster")
    parser.addini("hsmlab_options", "options of the instance, as for hsmlab run", type="args")
    parser.addini("hsmlab_command", "the command hsmlab (default: from node_modules/.bin, else from the PATH)", type="args")


def _only_lists(options):
    return any(getattr(options, name, None) for name in LISTINGS)


def _has_one_instance():
    """A search lends its instance to one process at a time. xdist would wait for ever for its second worker."""
    return bool(os.environ.get("HSMLAB_RUN") and os.environ.get("HSMLAB_RUN_IN_TURN"))


def _command(config):
    return find_command(config.rootpath, config.getini("hsmlab_command"))


def _stop(instance):
    messages = instance._stop()
    if messages:
        print(messages, file=sys.stderr)


def _start(config):
    cleanup = config.stash[CLEANUP]
    environment.remove_placeholders()
    try:
        instance = Hsmlab(_command(config), config.getini("hsmlab_options"), config.rootpath)
    except Exception as error:
        message = str(error) if isinstance(error, HsmlabError) else f"hsmlab did not start: {error!r}. Check hsmlab_command and hsmlab_options."
        if "PYTEST_XDIST_WORKER" not in os.environ:
            raise pytest.UsageError(message) from None
        # xdist would report a crash and start the worker again, so the collection reports the failure.
        config.stash[START_FAILURE] = message
        cleanup.enter_context(environment.placeholders())
        return
    cleanup.callback(_stop, instance)
    cleanup.enter_context(environment.applied(instance.environment))
    cleanup.enter_context(GUARD.cluster(instance.environment))
    config.stash[INSTANCE] = instance
    config.pluginmanager.register(FreshCluster(instance), "hsmlab-fresh-cluster")


def _prepare(config, options):
    cleanup = config.stash[CLEANUP] = contextlib.ExitStack()
    config.add_cleanup(cleanup.close)
    environment.guard_shell()
    BOTOCORE_PATCHES.install()
    has_workers = (getattr(options, "numprocesses", None) or getattr(options, "tx", None)) and not _has_one_instance()
    if _only_lists(options) or (has_workers and "PYTEST_XDIST_WORKER" not in os.environ):
        cleanup.enter_context(environment.placeholders())
    else:
        _start(config)


@pytest.hookimpl(tryfirst=True)
def pytest_load_initial_conftests(early_config):
    if early_config.known_args_namespace.hsmlab:
        _prepare(early_config, early_config.known_args_namespace)


def pytest_configure(config):
    config.addinivalue_line("markers", f"{SHARED}: hsmlab does not reset the cluster between the tests of this class or module")
    if config.option.hsmlab and _has_one_instance() and hasattr(config.option, "numprocesses"):
        config.option.numprocesses, config.option.tx, config.option.dist = 0, [], "no"
    # A conftest.py may load the plug-in, or set the option.
    if config.option.hsmlab and CLEANUP not in config.stash:
        _prepare(config, config.option)


@pytest.hookimpl(tryfirst=True)
def pytest_sessionstart(session):
    """xdist decides only now whether it uses workers: with `-n auto --pdb` it does not."""
    config = session.config
    is_waiting = config.option.hsmlab and INSTANCE not in config.stash and START_FAILURE not in config.stash
    if is_waiting and not _only_lists(config.option) and not config.pluginmanager.has_plugin("dsession"):
        _start(config)
    # These name the services that go elsewhere, and are the same in all workers.
    messages = config.stash[INSTANCE]._take_messages() if INSTANCE in config.stash else ""
    if messages and os.environ.get("PYTEST_XDIST_WORKER", "gw0") == "gw0":
        print(messages, file=sys.stderr)


@pytest.hookimpl(trylast=True)
def pytest_sessionfinish(session):
    """The instance may have crashed during the last teardown. Its stop prints the reason."""
    instance = session.config.stash.get(INSTANCE, None)
    if session.exitstatus == pytest.ExitCode.OK and instance is not None and instance._has_exited():
        session.exitstatus = pytest.ExitCode.TESTS_FAILED


def pytest_ignore_collect(collection_path):
    """TMPDIR may be inside the project, and the collection fails on a file that an instance has just removed."""
    return True if INSTANCE_FOLDER.fullmatch(collection_path.name) else None


@pytest.hookimpl(tryfirst=True)
def pytest_make_collect_report(collector):
    failure = collector.config.stash.get(START_FAILURE, None)
    return None if failure is None else pytest.CollectReport(collector.nodeid, "failed", failure, [])


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config, items):
    """A search sets HSMLAB_TEST to run one unit again."""
    selected = os.environ.get("HSMLAB_TEST")
    if not (config.option.hsmlab and selected):
        return
    config.hook.pytest_deselected(items=[item for item in items if name_of(unit_of(item)) != selected])
    items[:] = [item for item in items if name_of(unit_of(item)) == selected]


def pytest_runtest_setup(item):
    """Without --hsmlab, a test that wants the fixture fails before its other fixtures can call AWS. Skip marks come first."""
    if INSTANCE in item.config.stash or _only_lists(item.config.option):
        return
    definitions = getattr(getattr(item, "_fixtureinfo", None), "name2fixturedefs", {}).get("hsmlab")
    if definitions and definitions[-1].func.__module__ == __name__:
        pytest.fail(NOT_ENABLED.format(path=item.config.cwd_relative_nodeid(item.nodeid).partition("::")[0]), pytrace=False)


@pytest.fixture(scope="session")
def hsmlab(pytestconfig) -> Hsmlab:
    """The instance of this process: `inject`, `heal`, `forward_clock`, and the HTTP API as in `hsmlab("GET", "status")`."""
    if INSTANCE not in pytestconfig.stash:
        pytest.fail(NOT_ENABLED.format(path="PATH"), pytrace=False)
    return pytestconfig.stash[INSTANCE]
