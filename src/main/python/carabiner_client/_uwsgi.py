"""Warns of the settings of uWSGI that stop the client's thread, or let a forked worker hang."""

import functools
import os
import sys

from . import _log as log


@functools.cache  # Once is enough, also for the workers that are forked afterward.
def warn_of_unsafe_uwsgi() -> None:
    """Call this before the client's thread starts."""
    uwsgi = sys.modules.get("uwsgi")
    if uwsgi is None or not hasattr(uwsgi, "has_threads"):
        return
    # Without the hooks, the master may fork while our thread holds the GIL, which that worker then never gets.
    forks_unsafely = uwsgi.masterpid() == os.getpid() and "py-call-uwsgi-fork-hooks" not in uwsgi.opt
    if forks_unsafely or not uwsgi.has_threads:
        log.warning(
            "start uWSGI with --enable-threads --py-call-uwsgi-fork-hooks: without threads, no lease is renewed between"
            " requests, and without both flags, workers can hang if the client was used at import"
        )
