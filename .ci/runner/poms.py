"""Reads the settings of the test JVMs from the poms, which a plain "mvn verify" uses too."""

import re
from pathlib import Path
from xml.etree import ElementTree

_SUREFIRE = "{*}build/{*}plugins/{*}plugin[{*}artifactId='maven-surefire-plugin']/{*}configuration"


def properties(root: Path, module: str, overrides: dict[str, str]) -> dict[str, str]:
    """Returns the module's properties and those that it inherits, with references to other properties replaced."""
    raw = _children(root, "{*}properties") | _children(root / module, "{*}properties") | overrides

    def value(reference: re.Match[str]) -> str:
        return raw.get(reference[1], reference[0])

    return {name: re.sub(r"\$\{(.+?)}", value, text) for name, text in raw.items()}


def unit_test_properties(root: Path) -> dict[str, str]:
    """Returns the system properties that Surefire gives to every unit test."""
    return _children(root, _SUREFIRE + "/{*}systemPropertyVariables")


def _children(directory: Path, path: str) -> dict[str, str]:
    elements = ElementTree.parse(directory / "pom.xml").iterfind(path + "/*")
    return {element.tag.rpartition("}")[2]: (element.text or "").strip() for element in elements}
