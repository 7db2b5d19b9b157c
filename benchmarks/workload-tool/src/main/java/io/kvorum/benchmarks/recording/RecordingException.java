package io.kvorum.benchmarks.recording;

import java.io.IOException;

/** A file cannot be used as a recording. The message names the file and the remedy. */
public final class RecordingException extends IOException {

    public RecordingException(String message) {
        super(message);
    }
}
