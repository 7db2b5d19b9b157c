package io.kvorum.e2e.client.ctl;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** etcdctl for shells and for programs that look it up on their path. */
final class ProcessOfItsOwn {
    private ProcessOfItsOwn() {}

    static void install(Path folder) throws IOException {
        Path program = Files.createDirectories(folder).resolve("etcdctl");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Files.writeString(
                program,
                "#!/bin/sh\nexec '" + java + "' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '"
                        + System.getProperty("java.class.path") + "' io.kvorum.ctl.Main etcdctl \"$@\"\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
