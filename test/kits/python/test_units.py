"""Runs under pytest.int.test.ts, which compares the steps with the moments at which the plug-in names a test."""

import pytest


def note(step):
    with open("steps", "a") as file:
        print(step, file=file)


@pytest.fixture(scope="session")
def of_session():
    note("session fixture")


@pytest.fixture(scope="module")
def of_module():
    note("module fixture")


@pytest.fixture(scope="class")
def of_class():
    note("class fixture")


@pytest.fixture
def of_test():
    note("test fixture")


@pytest.mark.parametrize("size", [1, 2])
def test_sizes(of_session, of_module, of_test, size):
    note(f"size {size}")


@pytest.mark.hsmlab_shared
class TestShared:
    def test_first(self, of_class):
        note("first")

    def test_second(self):
        note("second")


@pytest.mark.parametrize("text", ["x" * 600])
def test_fails_with_a_long_name(text):
    assert not text
