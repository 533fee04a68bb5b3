"""A unit is what `hsmlab chaos explore` treats as one test: a test, or the class or module whose tests share their state."""

import hashlib

import pytest

SHARED = "hsmlab_shared"
# hsmlab counts UTF-16 code units, of which a character has one or two.
NAME_LENGTH_MAX = 500
PREFIX_LENGTH = 200


def unit_of(item: pytest.Item):
    return next((node for node, _ in item.iter_markers_with_node(SHARED)), item)


def name_of(unit) -> str:
    """Returns the node id. A long one is cut, and ends with its hash."""
    name = unit.nodeid or "."
    encoded = name.encode("utf-16-le", "surrogatepass")
    if len(encoded) <= 2 * NAME_LENGTH_MAX:
        return name
    return f"{name[:PREFIX_LENGTH]}...{hashlib.sha256(encoded).hexdigest()[:16]}"
