"""Merges the JaCoCo data of all modules into one report."""

import subprocess
from pathlib import Path

from runner import repository
from runner.results import Result, Status

DATA = "target/jacoco.exec"
REPORT = "target/coverage"


def agent_option(root: Path, module: str) -> str:
    """Returns the JVM option that records coverage. Several JVMs of a module append to one file."""
    agent = root / "target/jacoco/org.jacoco.agent-runtime.jar"
    return f"-javaagent:{agent}=destfile={root / module / DATA},includes=org.systole.*"


def write_report(root: Path) -> Result:
    """Reports on the product's modules, whichever module's tests executed them."""
    modules = repository.modules(root)
    command = ["java", "-jar", "target/jacoco/org.jacoco.cli-nodeps.jar", "report", "--quiet", "--name", "Systole"]
    command += [str(module / DATA) for module in modules if (module / DATA).is_file()]
    for module in modules:
        classes = module / "target/classes/org/systole"
        if classes.is_dir() and (module.parent.name == "bundles" or module.name == "launcher"):
            command += ["--classfiles", str(classes), "--sourcefiles", str(module / "src/main/java")]
    (root / REPORT).mkdir(parents=True, exist_ok=True)
    command += ["--encoding", "UTF-8", "--html", REPORT, "--xml", f"{REPORT}/jacoco.xml"]
    done = subprocess.run(command, cwd=root, stdin=subprocess.DEVNULL, capture_output=True, errors="replace")
    return Result("JaCoCo report", "", Status.FAILED if done.returncode else Status.PASSED, done.stdout + done.stderr)
