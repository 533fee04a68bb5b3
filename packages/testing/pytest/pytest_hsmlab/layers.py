"""
Keeps the effects of a fixture on the cluster for as long as pytest keeps the fixture.

One checkpoint is not enough: it would either drop the outage of a class after one test, or keep it for the next class. Each fixture that
outlives a test and changes the cluster therefore adds a layer, which is a numbered checkpoint. Tests start from the top layer.

A layer contains all layers below it, so it cannot outlive them. If a layer must go while its fixture is alive, the fixture is torn down,
and pytest sets it up again at the next request. pytest does the same when a parameter changes.
"""

from __future__ import annotations

import itertools
from dataclasses import dataclass

from .instance import Hsmlab

SCOPES = ["session", "package", "module", "class", "function"]


class Fixture:
    """One set-up of a fixture that outlives a test."""

    def __init__(self, definition, request):
        self.definition, self.request = definition, request
        self.depth = SCOPES.index(request.scope)
        self.is_alive = True
        # Whether the plug-in has ended the fixture ahead of its scope.
        self.is_cut_short = False

    def tear_down(self):
        if self.is_alive:
            self.is_cut_short = True
            self.definition.finish(self.request)


@dataclass
class Layer:
    slot: int
    # The bottom layer has no fixture.
    fixture: Fixture | None


class Layers:
    def __init__(self, instance: Hsmlab):
        self.instance = instance
        self.stack: list[Layer] = []
        # The layer that the main checkpoint contains. Resets use that checkpoint, as does a test that calls the HTTP API itself.
        self.current = None

    def capture(self, fixture: Fixture | None) -> Layer:
        """Saves the present state in a free slot."""
        used = {layer.slot for layer in self.stack}
        layer = Layer(next(slot for slot in itertools.count(1) if slot not in used), fixture)
        self.instance("POST", f"checkpoint?slot={layer.slot}")
        return layer

    def push(self, fixture: Fixture | None):
        self.stack.append(self.capture(fixture))
        self._make_current(self.stack[-1])

    def update_top(self):
        self.stack[-1] = self.capture(self.stack[-1].fixture)
        self._make_current(self.stack[-1])

    def _make_current(self, layer: Layer):
        self.instance("POST", "checkpoint")
        self.current = layer

    def restore(self, index: int = -1):
        __tracebackhide__ = True
        layer = self.stack[index]
        if layer is self.current:
            self.instance("POST", "reset")
            return
        self.current = None
        self.instance("POST", f"reset?slot={layer.slot}")
        self._make_current(layer)

    def lowest(self, matches) -> int | None:
        """Returns the index of the lowest layer whose fixture matches."""
        return next((index for index, layer in enumerate(self.stack) if layer.fixture and matches(layer.fixture)), None)

    def drop_from(self, index: int):
        while len(self.stack) > index:
            self.stack.pop().fixture.tear_down()

    def replace_from(self, index: int, fixture: Fixture):
        """Puts the present state in place of these layers. Their fixtures find their own keys during the teardown."""
        layer = self.capture(fixture)
        self.restore()
        self.stack.insert(index, layer)
        self.drop_from(index + 1)
        self.restore()
