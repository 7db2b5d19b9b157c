package io.kvorum.utl.member;

import io.kvorum.ctl.session.FileProblem;
import io.kvorum.spi.ComponentException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** What people are told when files cannot be read or written. */
public final class FileFailure {
    private FileFailure() {}

    /** One sentence with the file, if the system names it, and the reason. */
    public static ComponentException of(Path directory, IOException failure) {
        String file = failure instanceof FileSystemException system ? system.getFile() : null;
        return new ComponentException(FileProblem.text(file == null ? directory.toString() : file, failure), failure);
    }
}
