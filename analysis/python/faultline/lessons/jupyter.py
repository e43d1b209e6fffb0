# SPDX-License-Identifier: Apache-2.0
"""Opens a student's copies of the lessons in JupyterLab. Works offline."""
import os
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path

from faultline.lessons.notebook import hand_out

_SETTINGS = Path(__file__).with_name("jupyterlab")  # without them, JupyterLab asks whether it may check for news and updates


def open_lessons(folder: Path, port: int, with_browser: bool) -> int:
    hand_out(folder)
    if find_spec("jupyterlab") is None:
        print(f"The lessons are in {folder}. Open them in your editor, or install JupyterLab.", file=sys.stderr)
        raise ModuleNotFoundError(name="jupyterlab")
    print(f"Your copies of the lessons are in {folder.resolve()}", flush=True)
    os.environ["JUPYTER_PREFER_ENV_PATH"] = "1"
    command = [sys.executable, "-m", "jupyterlab", f"--notebook-dir={folder}", f"--port={port}", "--allow-root",
               f"--ServerApp.open_browser={with_browser}", f"--LabApp.default_url=/lab/tree/{_first_open(folder)}",
               "--LabApp.news_url=None", f"--LabApp.app_settings_dir={_SETTINGS}"]
    if sys.platform == "win32":  # a process cannot be replaced there
        return subprocess.call(command)
    os.execv(sys.executable, command)


def _first_open(folder: Path) -> str:
    """Returns the lesson that was changed last, or the first one if all were written together."""
    lessons = sorted(folder.glob("[0-9][0-9]_*.ipynb"))
    latest = max(lesson.stat().st_mtime for lesson in lessons)
    return next(lesson.name for lesson in lessons if lesson.stat().st_mtime > latest - 2)
