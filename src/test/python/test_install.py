"""The package installs with pip, and works outside the checkout."""

import re
import shutil
import sys

import pytest

from members import ROOT, python, run

PIP = [sys.executable, "-m", "pip"]
OFFLINE = ["--no-index", "--no-build-isolation", "--no-deps"]


@pytest.mark.parametrize("source", ["wheel", "git"])
def test_installed_package_takes_a_lock(cluster, tmp_path, source):
    copy, site = tmp_path / "copy", tmp_path / "site"
    shutil.copytree(ROOT / "src/main/python", copy / "src/main/python")
    if source == "wheel":
        run([*PIP, "wheel", *OFFLINE, copy / "src/main/python"], cwd=tmp_path)
        (requirement,) = tmp_path.glob("*-py3-none-any.whl")
    else:
        for command in ("init", "add .", "-c user.name=test -c user.email=test@example.org commit -m copy"):
            run(["git", *command.split()], cwd=copy)
        requirement = f"git+{copy.as_uri()}#subdirectory=src/main/python"
    run([*PIP, "install", *OFFLINE, "--target", site, requirement])
    code = python("""
        import carabiner_client, importlib.metadata
        with carabiner_client.Client().lock("installed"):
            print(importlib.metadata.version("carabiner-client"), end="")
        """)

    version = run(code, cluster.variables | {"PYTHONPATH": str(site)}, cwd=tmp_path).stdout

    assert version == re.search("<version>(.*?)<", (ROOT / "pom.xml").read_text())[1]
    assert (site / "carabiner_client/py.typed").exists()
