"""A pytest plug-in that gives each test a fresh simulated CloudHSM cluster. See docs/testing/pytest.md in hsmlab's manual."""

from .instance import Hsmlab, HsmlabError

__all__ = ["Hsmlab", "HsmlabError"]
