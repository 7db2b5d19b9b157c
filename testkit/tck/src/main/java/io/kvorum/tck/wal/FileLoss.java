package io.kvorum.tck.wal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Ways in which a file system check, an incomplete copy or an operator destroys a file. */
enum FileLoss {
    EMPTIED,
    CUT_SHORT,
    ZEROED,
    DELETED;

    private static final int BYTES_LEFT = 100;

    /** Replaces {@code file} by what is left of {@code content}. */
    void apply(Path file, byte[] content) throws IOException {
        switch (this) {
            case EMPTIED -> Files.write(file, new byte[0]);
            case CUT_SHORT -> Files.write(file, Arrays.copyOf(content, Math.min(BYTES_LEFT, content.length / 2)));
            case ZEROED -> Files.write(file, new byte[content.length]);
            case DELETED -> Files.delete(file);
        }
    }
}
