"""Recognizes the addresses at which a request could change the user's account."""

from __future__ import annotations

import contextlib
import os
import re
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple
from urllib.parse import urlsplit

# These cover the suffixes in botocore's partitions.json. FIPS and VPC endpoints are subdomains of them.
AWS_DOMAIN = re.compile(r"\.((amazonaws|amazonwebservices)\.(com|com\.cn|eu)|aws|aws\.scloud|ic\.gov|sc2s\.sgov\.gov|adc-e\.uk):\d+$")
LOOPBACK = re.compile(r"(^|(?<=\.))(127\.0\.0\.1|0\.0\.0\.0|::1)$")
ENDPOINT_VARIABLE = re.compile(r"AWS_ENDPOINT_URL(_\w+)?|AWS_KMS_ENDPOINT|(TF_)?AWS_(IAM|S3|STS)_ENDPOINT")
ENDPOINT_SETTING = re.compile(r"^\s*endpoint_url\s*[=:]\s*(\S+)", re.MULTILINE | re.IGNORECASE)
SERVICES_SETTING = re.compile(r"^[ \t]*services[ \t]*[=:](.*)", re.MULTILINE | re.IGNORECASE)
SECTION = re.compile(r"^[ \t]*\[(.*?)]", re.MULTILINE)
# The ends of the endpoint variables of hsmlab's services, by their names in signatures. S3 Control signs as S3, with a header of its own.
SERVICES = {
    **{name: name.upper() for name in ["cloudtrail", "ebs", "ec2", "iam", "kms", "ram", "rds", "redshift", "s3", "sts"]},
    "cloudhsm": "CLOUDHSM_V2",
    "logs": "CLOUDWATCH_LOGS",
    "monitoring": "CLOUDWATCH",
    "s3control": "S3_CONTROL",
}
# A test that clears the environment makes botocore read the default files.
SETTINGS_FILES = {"AWS_CONFIG_FILE": "~/.aws/config", "AWS_SHARED_CREDENTIALS_FILE": "~/.aws/credentials"}


class ShellEndpoint(NamedTuple):
    address: str
    # The name of the variable, or the section and its file.
    source: str
    # The profiles that use the endpoint. It is a list only for an endpoint in a file, if the shell selects none of them.
    unselected_profiles: list[str] | None = None


def address_of(url: str) -> str:
    """Returns `host:port` in one spelling, or an empty text for an invalid URL."""
    try:
        parts = urlsplit(url)
        port = parts.port or (443 if parts.scheme == "https" else 80)
    except ValueError:
        return ""
    return f"{LOOPBACK.sub('localhost', parts.hostname.rstrip('.'))}:{port}" if parts.hostname else ""


def is_aws(address: str) -> bool:
    return AWS_DOMAIN.search(address) is not None


def is_loopback(address: str) -> bool:
    return re.fullmatch(r"((.*\.)?localhost|127(\.\d+){3}):\d+", address) is not None


def is_among(address: str, addresses: Iterable[str]) -> bool:
    """Subdomains count, because botocore puts a bucket or an account in front of an endpoint's host."""
    return any(f".{address}".endswith(f".{each}") for each in addresses)


def is_selected(profiles: Iterable[str]) -> bool:
    """A cleared environment selects `default`, and botocore copies the settings of `DEFAULT` into every profile."""
    return not {"default", "DEFAULT", os.environ.get("AWS_PROFILE"), os.environ.get("AWS_DEFAULT_PROFILE")}.isdisjoint(profiles)


def _sections() -> list[tuple[str, str, str]]:
    """The file, heading and text of each section in the AWS settings files."""
    sections = []
    for variable, default in SETTINGS_FILES.items():
        for path in dict.fromkeys([os.environ.get(variable, default), default]):
            file = os.path.expanduser(os.path.expandvars(path))
            # botocore cannot take an endpoint from an unreadable file either.
            with contextlib.suppress(OSError):
                parts = SECTION.split(Path(file).read_text("utf-8-sig", "replace"))
                sections += [(file, heading.strip(), text) for heading, text in zip(parts[1::2], parts[2::2])]
    return sections


def _name_in(text: str) -> str:
    return re.sub(r"""^(profile|services)\s+|["']""", "", text.strip())


def shell_endpoints() -> list[ShellEndpoint]:
    """The endpoints in the present variables, and in all profiles of the AWS settings files."""
    endpoints = [ShellEndpoint(address_of(url), name) for name, url in os.environ.items() if ENDPOINT_VARIABLE.fullmatch(name)]
    sections = _sections()
    for file, heading, text in sections:
        profiles = [_name_in(heading)]
        if re.match(r"services\s", heading):
            profiles = [_name_in(user) for _, user, settings in sections if profiles[0] in map(_name_in, SERVICES_SETTING.findall(settings))]
        unselected = None if is_selected(profiles) else profiles
        endpoints += [ShellEndpoint(address_of(url), f"[{heading}] in {file}", unselected) for url in ENDPOINT_SETTING.findall(text)]
    return [each for each in endpoints if each.address]


def shell_emulators() -> list[str]:
    """The endpoints outside AWS in the variables of services that hsmlab lacks, such as AWS_ENDPOINT_URL_SQS."""
    own = {f"AWS_ENDPOINT_URL_{service}" for service in SERVICES.values()}
    addresses = [address_of(url) for name, url in os.environ.items() if name.startswith("AWS_ENDPOINT_URL_") and name not in own]
    return [address for address in addresses if address and not is_aws(address)]
