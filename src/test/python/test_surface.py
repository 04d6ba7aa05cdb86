"""Fails if a name or an argument that a release offered is gone or has changed.

Each release has a file in `RELEASES`, which is never edited. To add one, copy `target/python-surface.txt` there.
"""

import importlib.util
import sys

import pytest

import carabiner_client
import surface
from members import ROOT

RELEASES = ROOT / "src/test/resources/dev/carabiner/released/python"
CURRENT = ROOT / "target/python-surface.txt"

SAMPLE = """
from __future__ import annotations
from typing import TypedDict

__all__ = ["Client", "Error", "HeldError", "Options"]

class Options(TypedDict, total=False):
    shared: bool

class Client:
    def lock(self, name, ttl=30, *, wait=None, **options: Unpack[Options]): ...
    def __enter__(self): ...
    @property
    def holder(self): ...

class Error(Exception):
    def __init__(self, code, message):
        self.code = code

class HeldError(Error): ...
"""


def test_releases_are_still_offered():
    now = surface.read(carabiner_client)
    CURRENT.parent.mkdir(exist_ok=True)
    CURRENT.write_text(surface.dump(now))

    releases = list(RELEASES.iterdir())
    assert releases
    for release in releases:
        assert list(surface.breaks(surface.parse(release.read_text()), now)) == [], release.name


@pytest.fixture
def breaks(tmp_path, monkeypatch):
    """Returns what is reported after an edit of the sample."""

    def read(name, source):
        path = tmp_path / f"{name}.py"
        path.write_text(source)
        spec = importlib.util.spec_from_file_location(name, path)
        module = importlib.util.module_from_spec(spec)
        monkeypatch.setitem(sys.modules, name, module)
        spec.loader.exec_module(module)
        return surface.parse(surface.dump(surface.read(module)))

    def after_edit(old, new):
        assert SAMPLE.count(old) == 1
        return list(surface.breaks(read("before", SAMPLE), read("after", SAMPLE.replace(old, new))))

    return after_edit


@pytest.mark.parametrize(
    ("old", "new", "report"),
    [
        ('"HeldError", ', "", "HeldError: gone"),
        ("HeldError(Error)", "HeldError(Exception)", "HeldError: lost 'is Error'"),
        ("def lock", "def take", "Client.lock: gone"),
        ("def lock", "async def lock", "Client.lock: lost 'sync'"),
        ("def __enter__", "def __aenter__", "Client.__enter__: gone"),
        ("def holder", "def owner", "Client.holder: gone"),
        ("    @property\n", "", "Client.holder: lost 'readable'"),
        ("self.code", "self._code", "HeldError.code: gone"),
        ("*, wait=None, ", "", "Client.lock(wait): gone"),
        ("ttl=30", "lease=30", "Client.lock(ttl): gone"),
        ("ttl=30", "ttl=10", "Client.lock(ttl): lost 'default 30'"),
        ("ttl=30", "ttl", "Client.lock: now requires ttl"),
        ("ttl=30, *", "*, ttl=30", "Client.lock(ttl): lost 'position 1'"),
        ("name,", "name, /,", "Client.lock(name): lost 'keyword'"),
        ("code, message", "message, code", "HeldError.__init__(code): lost 'position 0'"),
        ("wait=None", "wait=None, holder", "Client.lock: now requires holder"),
        ("shared:", "reading:", "Options(shared): gone"),
        (": Unpack[Options]", "", "Client.lock(shared): gone"),
        (", total=False", "", "Client.lock: now requires shared"),
    ],
)
def test_breaking_change_is_reported(breaks, old, new, report):
    assert report in breaks(old, new)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("wait=None", "at_most=None, wait=None"),
        ("ttl=30", "ttl=30, at_most=None"),
        ("shared: bool", "shared: bool\n    at_most: float"),
        ("*, wait", "wait"),
        ("code, message", "code='', message=''"),
        ("HeldError(Error): ...", "HeldError(Error):\n    def __init__(self, code='held', message=''): ..."),
        ("class Client:", "class Client:\n    def watch(self, topic): ..."),
    ],
)
def test_addition_or_relaxed_obligation_passes(breaks, old, new):
    assert breaks(old, new) == []
