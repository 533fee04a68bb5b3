"""
Patches modules when the suite imports them.

The plug-in cannot import them itself: conftest.py may still add their folder to `sys.path`, and a suite that does not use them should not
wait for them.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Mapping
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Any


class _Loader:
    def __init__(self, loader: Any, patch: Callable[[ModuleType], None]):
        self._loader, self._patch = loader, patch

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loader, name)

    def exec_module(self, module: ModuleType) -> None:
        self._loader.exec_module(module)
        self._patch(module)


class AfterImport:
    def __init__(self, patches: Mapping[str, Callable[[ModuleType], None]]):
        self._patches = patches

    def install(self) -> None:
        """The patches stay until the process exits. A second call does nothing."""
        if self in sys.meta_path:
            return
        sys.meta_path.insert(0, self)
        for name, patch in self._patches.items():
            if isinstance(sys.modules.get(name), ModuleType):
                patch(sys.modules[name])

    def find_spec(self, name: str, path: Any = None, target: ModuleType | None = None) -> ModuleSpec | None:
        if name not in self._patches:
            return None
        for finder in sys.meta_path[sys.meta_path.index(self) + 1 :]:
            spec = finder.find_spec(name, path, target) if hasattr(finder, "find_spec") else None
            if spec is not None:
                spec.loader = _Loader(spec.loader, self._patches[name])
                return spec
        return None
