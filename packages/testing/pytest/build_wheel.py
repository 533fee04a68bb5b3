"""The build backend (PEP 517) of the plug-in. Unlike setuptools, it needs no download and leaves no build folder in node_modules."""

import base64
import hashlib
import json
import zipfile
from pathlib import Path

HERE = Path(__file__).parent


def _record_line(name, content):
    digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode()
    return f"{name},sha256={digest},{len(content)}\n"


def build_wheel(wheel_directory, config_settings=None, metadata_directory=None):
    package = json.loads(Path("package.json").read_bytes())
    name = f"pytest_hsmlab-{package['version']}"
    info = f"{name}.dist-info"
    files = {f"pytest_hsmlab/{path.name}": path.read_bytes() for path in sorted(HERE.glob("pytest_hsmlab/*.py"))}
    files["pytest_hsmlab/py.typed"] = b""
    files[f"{info}/METADATA"] = (
        "Metadata-Version: 2.1\n"
        "Name: pytest-hsmlab\n"
        f"Version: {package['version']}\n"
        "Summary: A fresh simulated CloudHSM cluster for each test\n"
        f"License: {package['license']}\n"
        "Requires-Python: >=3.8\n"
        "Requires-Dist: pytest>=7\n"
    ).encode()
    files[f"{info}/WHEEL"] = b"Wheel-Version: 1.0\nGenerator: hsmlab\nRoot-Is-Purelib: true\nTag: py3-none-any\n"
    files[f"{info}/entry_points.txt"] = b"[pytest11]\nhsmlab = pytest_hsmlab.plugin\n"
    record = "".join(_record_line(path, content) for path, content in files.items())
    files[f"{info}/RECORD"] = f"{record}{info}/RECORD,,\n".encode()
    wheel = f"{name}-py3-none-any.whl"
    with zipfile.ZipFile(Path(wheel_directory, wheel), "w", zipfile.ZIP_DEFLATED) as archive:
        for path, content in files.items():
            archive.writestr(path, content)
    return wheel
