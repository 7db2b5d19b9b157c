"""Starts test JVMs as Surefire and Failsafe would. Their class paths and options come from the POMs of an installed build."""

import os
import shlex
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from xml.etree import ElementTree

from catalog import ROOT, TestClass, fail_if

CORES = len(os.sched_getaffinity(0))
EVERY_TEST = "any() | none()"


class Build:
    def __init__(self, data):
        """data is the folder in which the end-to-end tests keep their servers' data."""
        self.folder = ROOT / "target/runner"
        self.folder.mkdir(parents=True, exist_ok=True)
        poms = self.folder / "poms.xml"
        subprocess.run(
            ["mvn", "-B", "-ntp", "-q", "help:effective-pom", f"-Doutput={poms}", "-Dkvorum.e2e.prepare=true", f"-Dkvorum.e2e.tmpdir={data}"]
            + [f"-Dsettings.localRepository={Path.home() / '.m2/repository'}"]
            + ["dependency:build-classpath", "-Dmdep.outputFile=target/test.classpath", "-Dmdep.includeScope=test"],
            cwd=ROOT,
            check=True,
        )
        self.builds = {
            Path(build.findtext("{*}directory")).parent.relative_to(ROOT).as_posix(): build
            for build in ElementTree.parse(poms).iterfind("{*}project/{*}build")
        }
        self.launcher = next(jar for jar in self.libraries("testkit/tck") if "/junit-platform-launcher/" in jar)
        javac = [Path(os.environ["JAVA_HOME"], "bin/javac"), "-proc:none", "-cp", ":".join(self.libraries("testkit/tck"))]
        subprocess.run([*javac, "-d", self.folder, ROOT / ".ci/runner/TestLauncher.java"], check=True)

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

    def java(self, test, home, options):
        target = ROOT / test.module / "target"
        path = [target / "test-classes", target / "classes", *self.libraries(test.module), self.launcher, self.folder]
        properties = {"basedir": target.parent, **self.entries(test, "systemPropertyVariables")}
        return [
            Path(home, "bin/java"),
            "-ea",
            *shlex.split(self.configuration(test).findtext("{*}argLine")),
            *(f"-D{name}={value}" for name, value in properties.items()),
            *options,
            *("-cp", ":".join(dict.fromkeys(map(str, path))), "runner.TestLauncher"),
        ]

    def command(self, test, tags, home, options, results):
        parameters = self.entries(test, "properties")["configurationParameters"].split()
        return [*self.java(test, home, options), "run", results, test.name, tags, *parameters]

    def tiers(self, modules):
        """Maps each top-level class in these modules that has tests, whatever its name, to the tiers of its tests."""
        with ThreadPoolExecutor(CORES) as pool:
            return {test: tiers for found in pool.map(self.discover, sorted(modules)) for test, tiers in found.items()}

    def discover(self, module):
        unit, integration = TestClass(module, "Test"), TestClass(module, "IT")
        listing = ROOT / module / "target/tests.tsv"
        expressions = {*self.tier_tags(unit).values(), *self.tier_tags(integration).values()}
        command = [*self.java(unit, os.environ["JAVA_HOME"], []), "list", listing, listing.with_name("test-classes"), *expressions]
        process = subprocess.run(command, cwd=ROOT / module, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=600)
        fail_if([f"cannot list the tests of {module}:\n{process.stdout}"] if process.returncode else [])
        found = {}
        for name, matched in (line.split("\t") for line in listing.read_text().splitlines()):
            if "$" not in name:
                test = TestClass(module, name)
                found.setdefault(test, set()).update(tier for tier, tags in self.tier_tags(test).items() if tags == matched)
        return found
