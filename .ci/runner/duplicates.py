"""Finds classes that a module's class path has twice. It reads only the jars' directories, each once."""

from functools import cache
from pathlib import Path
from zipfile import ZipFile


@cache
def classes(jar):
    """Maps each class file to its checksum."""
    with ZipFile(jar) as archive:
        return {
            entry.filename: entry.CRC
            for entry in archive.infolist()
            if entry.filename.endswith(".class") and entry.filename != "module-info.class" and not entry.filename.startswith("META-INF/")
            # It bundles JSpecify's four annotations without relocating them. They contain no code.
            and not ("/ratis-thirdparty-misc/" in jar and entry.filename.startswith("org/jspecify/annotations/"))
        }


def duplicates(module, class_path):
    """Yields a message for each pair of jars that have different classes with one name."""
    owners, examples = {}, {}
    for jar in (entry for entry in class_path if entry.endswith(".jar")):
        for name, checksum in classes(jar).items():
            first = owners.setdefault(name, jar)
            if classes(first)[name] != checksum:
                examples.setdefault((first, jar), name)
    for (first, second), name in examples.items():
        yield f"the class path of {module} has duplicate classes in {Path(first).name} and {Path(second).name}, such as {name}"
