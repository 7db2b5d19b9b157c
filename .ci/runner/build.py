"""Starts test JVMs as Surefire and Failsafe would. Their class paths and options come from the POMs of an installed build."""

import os
import re
import shlex
import subprocess
from pathlib import Path
from xml.etree import ElementTree

from catalog import ROOT, TestClass, fail_if

EVERY_TEST = "any() | none()"
FOLDER = ROOT / "target/runner"
POMS = FOLDER / "poms.xml"
LISTING = FOLDER / "tests.tsv"


def describe(data):
    """Saves the effective POMs and the class paths. data is the folder in which the end-to-end tests keep their servers' data."""
    FOLDER.mkdir(parents=True, exist_ok=True)
    subprocess.run(
        ["mvn", "-B", "-ntp", "-q", "help:effective-pom", f"-Doutput={POMS}", "-Dkvorum.e2e.prepare=true", f"-Dkvorum.e2e.tmpdir={data}"]
        + [f"-Dsettings.localRepository={Path.home() / '.m2/repository'}"]
        + ["dependency:build-classpath", "-Dmdep.outputFile=target/test.classpath", "-Dmdep.includeScope=test"],
        cwd=ROOT,
        check=True,
    )


class Build:
    def __init__(self):
        self.builds = {
            Path(build.findtext("{*}directory")).parent.relative_to(ROOT).as_posix(): build
            for build in ElementTree.parse(POMS).iterfind("{*}project/{*}build")
        }
        self.junit = [jar for jar in self.libraries("testkit/tck") if re.search("/org/(junit|opentest4j|apiguardian)/|/net/jqwik/", jar)]
        self.launcher = next(jar for jar in self.junit if "/junit-platform-launcher/" in jar)

    def libraries(self, module):
        return (ROOT / module / "target/test.classpath").read_text().strip().split(":")

    def configuration(self, test):
        """The configuration of the class's plug-in. A module that does not declare Failsafe has it only in pluginManagement."""
        path = f"{{*}}plugins/{{*}}plugin[{{*}}artifactId='maven-{test.plugin}-plugin']/{{*}}configuration"
        declared = self.builds[test.module].find(path)
        return self.builds[test.module].find("{*}pluginManagement/" + path) if declared is None else declared

    def entries(self, test, element):
        return {entry.tag.partition("}")[2]: entry.text or "" for entry in self.configuration(test).iterfind(f"{{*}}{element}/*")}

    def variables(self, test):
        return self.entries(test, "environmentVariables")

    def tier_tags(self, test):
        """The JUnit tag expression of each tier. The POM defines the quick tier."""
        quick = self.configuration(test).findtext("{*}groups")
        return {"quick": quick, "gate": f"!({quick}) & !deep", "deep": "deep"}

    def class_path(self, module):
        target = ROOT / module / "target"
        return ":".join(dict.fromkeys(map(str, [target / "test-classes", target / "classes", *self.libraries(module), self.launcher, FOLDER])))

    def command(self, tests, tags, home, options, results):
        """Runs classes of one module and one Maven plug-in, one after the other."""
        test = tests[0]
        properties = {"basedir": ROOT / test.module, **self.entries(test, "systemPropertyVariables")}
        return [
            Path(home, "bin/java"),
            "-ea",
            *shlex.split(self.configuration(test).findtext("{*}argLine")),
            *(f"-D{name}={value}" for name, value in properties.items()),
            *options,
            *("-cp", self.class_path(test.module), "runner.TestLauncher", "run", results, ",".join(test.name for test in tests), tags),
            *self.entries(test, "properties")["configurationParameters"].split(),
        ]

    def discover(self, modules):
        """Compiles the launcher, and lists the tests of these modules for tiers()."""
        rows = []
        for module in sorted(modules):
            expressions = {tags for suffix in ("Test", "IT") for tags in self.tier_tags(TestClass(module, suffix)).values()}
            rows.append("\t".join([module, self.class_path(module), *expressions]) + "\n")
        (FOLDER / "modules.tsv").write_text("".join(rows))
        programs, path = Path(os.environ["JAVA_HOME"], "bin"), ":".join([*self.junit, str(FOLDER)])
        subprocess.run([programs / "javac", "-proc:none", "-cp", path, "-d", FOLDER, ROOT / ".ci/runner/TestLauncher.java"], check=True)
        java = [programs / "java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Djqwik.database=", "-cp", path, "runner.TestLauncher"]
        process = subprocess.run(
            [*java, "list", LISTING, FOLDER / "modules.tsv"], cwd=FOLDER, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=900
        )
        fail_if([f"cannot list the tests:\n{process.stdout}"] if process.returncode else [])

    def tiers(self):
        """Maps each top-level class that has tests, whatever its name, to the tiers of its tests."""
        found = {}
        for module, name, matched in (line.split("\t") for line in LISTING.read_text().splitlines()):
            if "$" not in name:
                test = TestClass(module, name)
                found.setdefault(test, set()).update(tier for tier, tags in self.tier_tags(test).items() if tags == matched)
        return found
