"""Runs under pytest-guard.ts. The tests that are named test_fails_* fail, and no mock may end the session."""

from unittest import mock

import pytest

TARGETS = [
    *["socket.socket.connect", "socket.socket", "socket.getaddrinfo", "socket.create_connection", "http.client.HTTPConnection"],
    *["urllib.request.build_opener", "urllib.request.Request", "subprocess.Popen", "time.sleep", "time.monotonic"],
    *["json.load", "json.loads", "json.dumps"],
]


@pytest.fixture(scope="class")
def blocked():
    with pytest.MonkeyPatch.context() as patch:
        for target in TARGETS:
            patch.setattr(target, mock.Mock(side_effect=RuntimeError(target)))
        yield


@pytest.mark.usefixtures("blocked")
class TestBlocked:
    @pytest.mark.parametrize("_", range(2))
    def test_calls_and_resets_work(self, hsmlab, _):
        hsmlab.inject("throttle")
        assert len(hsmlab.missed_faults()) == 1


def test_fails_if_it_cannot_be_checked(monkeypatch):
    monkeypatch.setattr("json.JSONDecoder.decode", mock.Mock(side_effect=RuntimeError("no JSON")))
