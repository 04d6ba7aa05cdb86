"""What the log shows, and that it costs no lease."""

import pytest

from members import python, run

CONFIGURATIONS = {
    "dictConfig": """config.dictConfig({"version": 1, "loggers": {"carabiner_client": {"level": "DEBUG"}}})""",
    "all loggers": "[logging.getLogger(name).setLevel(1) for name in list(logging.root.manager.loggerDict)]",
}


@pytest.mark.parametrize("configure", CONFIGURATIONS.values(), ids=CONFIGURATIONS)
def test_debug_log_has_no_part_of_the_credential(cluster, configure):
    code = python(f"""
        import logging
        from logging import config
        from carabiner_client import Client
        logging.basicConfig(level="DEBUG")
        {configure}
        Client().call("ping")
        """)

    log = run(code, cluster.variables | {"PYTHONASYNCIODEBUG": "1"}).stderr

    assert "connected to" in log
    assert not [part for start in range(len(cluster.token) - 7) if (part := cluster.token[start : start + 8]) in log]
