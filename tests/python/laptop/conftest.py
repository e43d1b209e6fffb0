# SPDX-License-Identifier: Apache-2.0
"""An environment with a freshly packed portable wheel."""
import os
import pathlib
import subprocess
import sys
import venv

import pytest

_ROOT = pathlib.Path(__file__).resolve().parents[3]
_PROGRAMS = pathlib.Path(os.environ["FAULTLINE"]).parent
_MODULE = "faultline.wasm.gz"


@pytest.fixture(scope="session")
def environment(tmp_path_factory: pytest.TempPathFactory) -> pathlib.Path:
    if not (_PROGRAMS / _MODULE).exists():
        pytest.skip(f"{_MODULE} was not built")
    folder = tmp_path_factory.mktemp("laptop")
    release = os.environ.get("FAULTLINE_RELEASE")  # ./dev release tests its own file
    if not release:
        subprocess.run([sys.executable, str(_ROOT / "analysis/python/pack.py"), str(_PROGRAMS), str(folder)], check=True)
    wheel, = pathlib.Path(release or folder).glob("*-py3-none-any.whl")
    venv.create(folder / "env")
    subprocess.run([sys.executable, "-m", "pip", "--python", str(folder / "env/bin/python"), "install", "--quiet", str(wheel)],
                   check=True)
    first = subprocess.run([folder / "env/bin/faultline", "help"], env={"HOME": str(folder / "env")}, capture_output=True, text=True, check=True)
    assert first.stderr.startswith("Preparing Faultline") and first.stderr.endswith("\n")
    return folder / "env"
