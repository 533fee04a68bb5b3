"""Waits until pytest.int.test.ts interrupts or kills pytest."""

import os
import time

import pytest


@pytest.fixture(scope="session")
def cleans_up(hsmlab):
    yield
    print("cleaned up in a cluster that is", hsmlab("GET", "status")["clusters"][0]["state"], flush=True)


def test_waits(cleans_up):
    if "FORKS" not in os.environ or os.fork() != 0:
        print("waiting", flush=True)
    time.sleep(600)
