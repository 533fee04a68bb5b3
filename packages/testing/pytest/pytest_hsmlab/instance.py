"""Starts `hsmlab temporary`, and calls the HTTP API of that instance."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import tempfile
import warnings
from datetime import timedelta
from pathlib import Path
from time import sleep
from typing import Any
from urllib.parse import quote

from .channel import Channel

POLLS_PER_SECOND = 50
STOP_SECONDS_MAX = 60
# A dying instance closes its connections shortly before its command exits.
EXIT_SECONDS_MAX = 2
IS_WINDOWS = os.name == "nt"


class HsmlabError(Exception):
    """hsmlab did not start, did not answer, or rejected a request."""


class HsmlabWarning(UserWarning):
    """A fault hit no call, or its error is probably misspelt."""


def warn(text: str) -> None:
    """`filterwarnings = error` does not turn this warning into a failure, because the setting require-hit decides that."""
    with warnings.catch_warnings():
        warnings.simplefilter("always")
        warnings.warn_explicit(text, HsmlabWarning, "hsmlab", 0)


def find_command(root: Path, setting: list[str]) -> list[str]:
    """Returns the configured command, else the project's installation, else the program on the PATH."""
    if setting:
        program = shutil.which(str(root / setting[0]) if os.path.dirname(setting[0]) else setting[0])
        if program is None:
            raise HsmlabError(f"hsmlab_command names {setting[0]}, which is not a program. Relative paths start at {root}.")
        return [program, *setting[1:]]
    name = "hsmlab.cmd" if IS_WINDOWS else "hsmlab"
    candidates = [str(folder / "node_modules" / ".bin" / name) for folder in (root, *root.parents)]
    for candidate in (*candidates, name):
        program = shutil.which(candidate)
        if program is not None:
            return [os.path.abspath(program)]
    raise HsmlabError(
        f"The command hsmlab is neither in node_modules/.bin of {root} or its parents, nor on the PATH. "
        "Install it as docs/start/README.md describes, or set hsmlab_command in pytest's configuration."
    )


def _millis(duration: timedelta) -> int:
    return round(duration / timedelta(milliseconds=1))


class Hsmlab:
    """A temporary instance. The fixture `hsmlab` has this type."""

    environment: dict[str, str]
    """The variables of the instance, which are also in `os.environ`. An empty value means that the variable is unset."""

    def __init__(self, command: list[str], options: list[str], folder: Path):
        # A file cannot fill up as a pipe does, and this one has no name that could be left behind.
        self._stderr = tempfile.TemporaryFile()
        self._printed_bytes = 0
        try:
            self._process = subprocess.Popen(
                [*command, "temporary", *options],
                cwd=folder,
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=self._stderr,
                # Ctrl-C must not stop the instance before the fixtures have cleaned up.
                start_new_session=not IS_WINDOWS,
                creationflags=subprocess.CREATE_NEW_PROCESS_GROUP if IS_WINDOWS else 0,
            )
        except OSError as cause:
            self._stderr.close()
            raise HsmlabError(f"{command[0]} cannot be run: {cause}") from None
        # The instance runs until the pipe closes, so a forked child must not keep the pipe open.
        if hasattr(os, "register_at_fork"):
            os.register_at_fork(after_in_child=self._process.stdin.close)
        line = self._process.stdout.readline()
        try:
            self.environment = json.loads(line)
        except ValueError:
            raise HsmlabError(f"hsmlab did not start. {self._stop() or line.decode(errors='replace')}") from None
        self._channel = Channel(self.environment["HSMLAB_API_URL"], self.environment["HSMLAB_API_TOKEN"])

    @property
    def region(self) -> str:
        """The home Region. Its first zone is `f"{hsmlab.region}a"`."""
        return self.environment["AWS_REGION"]

    def __repr__(self) -> str:
        return f"<hsmlab at {self.environment['HSMLAB_API_URL']}>"

    def __call__(self, method: str, path: str, body: Any = None) -> Any:
        """Calls the HTTP API, as in `hsmlab("GET", "status")`. Raises `HsmlabError` with the reason of a rejection."""
        __tracebackhide__ = True
        try:
            status, result = self._channel.call(method, path, body)
        except OSError as cause:
            raise HsmlabError(self._why_no_answer(cause)) from None
        if status >= 300:
            raise HsmlabError(result["message"])
        return result

    def inject(self, fault: str, *, duration: timedelta | None = None, **options: Any) -> str:
        """Injects a fault of `hsmlab chaos`, and returns its id. `--one-way` is `one_way=True`, and `--from` is `from_`."""
        __tracebackhide__ = True
        body = {re.sub("_(.?)", lambda match: match[1].upper(), name): value for name, value in options.items()}
        if duration is not None:
            body["forMillis"] = _millis(duration)
        result = self("POST", "faults", {"fault": fault, **body})
        if "warning" in result:
            warn(result["warning"])
        return result["id"]

    def missed_faults(self) -> list[str]:
        """The faults of this test that have hit no call, as arguments of `hsmlab chaos`. They are then not reported again."""
        __tracebackhide__ = True
        return [fault["text"] for fault in self("POST", "missed-faults")["faults"]]

    def heal(self, what: str | None = None) -> None:
        """Heals all faults, or those with this id, place or kind."""
        __tracebackhide__ = True
        self("DELETE", "faults" if what is None else f"faults/{quote(what, safe='')}")

    def forward_clock(self, duration: timedelta, *, keep_sessions: bool = False) -> None:
        """Moves the simulated time forward, and returns when the work that became due is done. `keep_sessions` spares role sessions."""
        __tracebackhide__ = True
        self("POST", "clock/forward", {"millis": _millis(duration), "keepSessions": keep_sessions})

    def _messages(self) -> str:
        self._stderr.seek(self._printed_bytes)
        return self._stderr.read().decode(errors="replace").strip()

    def _take_messages(self) -> str:
        messages = self._messages()
        self._printed_bytes = self._stderr.tell()
        return messages

    def _has_exited(self) -> bool:
        return self._process.poll() is not None

    def _exits_within(self, seconds: int) -> bool:
        """`Popen.wait` reads a clock that a test may have frozen."""
        for _ in range(seconds * POLLS_PER_SECOND):
            if self._process.poll() is not None:
                return True
            sleep(1 / POLLS_PER_SECOND)
        return False

    def _why_no_answer(self, cause: Exception) -> str:
        if not self._exits_within(EXIT_SECONDS_MAX):
            return f"hsmlab does not answer: {cause}. {self._messages()}".strip()
        return f"hsmlab has stopped with the exit code {self._process.returncode}. {self._messages()}".strip()

    def _stop(self) -> str:
        """Stops the instance, and returns its standard error."""
        self._process.stdin.close()
        if not self._exits_within(STOP_SECONDS_MAX):
            self._process.terminate()
        self._process.stdout.close()
        with self._stderr:
            return self._messages()
