package io.kvorum.cli.output;

import com.google.protobuf.MessageLite;
import io.kvorum.cli.Output;
import org.jspecify.annotations.Nullable;

/** What a command shows, in each format that it has (T44–T53). */
public abstract class View {
    /** For people and for scripts that read lines. */
    protected abstract void simple(Output out, boolean hex);

    /** As JSON. */
    protected abstract void json(Json json);

    /** Prints one named field per line; false if the command does not have this format. */
    protected boolean fields(Fields fields) {
        return false;
    }

    /** The protobuf message; null if the command does not have this format. */
    protected @Nullable MessageLite message() {
        return null;
    }

    /** Prints the serialized {@link #message}; false if the command does not have this format. */
    protected boolean protobuf(Output out) {
        MessageLite message = message();
        if (message != null) {
            out.print(message.toByteArray());
        }
        return message != null;
    }

    /** As a table; null if the command does not have this format. */
    protected @Nullable Table table() {
        return null;
    }
}
