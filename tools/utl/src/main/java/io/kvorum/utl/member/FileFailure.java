package io.kvorum.utl.member;

import io.kvorum.cli.text.FileProblem;
import io.kvorum.spi.ComponentException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** Builds the error message for a file that cannot be read or written. */
public final class FileFailure {
    private FileFailure() {}

    /** Names the reason and the file, or the directory if the exception names no file. */
    public static ComponentException of(Path directory, IOException failure) {
        String file = failure instanceof FileSystemException system ? system.getFile() : null;
        return new ComponentException(FileProblem.text(file == null ? directory.toString() : file, failure), failure);
    }
}
