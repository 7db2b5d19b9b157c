package io.kvorum.e2e.stress;

import com.google.errorprone.annotations.FormatMethod;
import org.jspecify.annotations.Nullable;

/** What users are promised. A promise names no mechanism of the server, and has no exception for a seed. */
enum Promise {
    MEMBERS_KEEP_RUNNING,
    MEMBERS_AGREE,
    READS_ARE_CURRENT,
    VALUES_ARE_INTACT,
    WRITES_APPLY_ONCE,
    WATCHERS_GET_EVERY_EVENT,
    LEASES_LAST_THEIR_TTL,
    HOLDERS_NEVER_OVERLAP,
    PERMISSIONS_APPLY,
    A_MODEST_CLIENT_IS_SERVED,
    HISTORY_STAYS,
    THE_SIZE_IN_USE_IS_TRUE,
    DELETED_DATA_MAKES_ROOM,
    FREED_SPACE_RESUMES_WRITES,
    RESOURCES_ARE_RELEASED;

    @FormatMethod
    void require(boolean kept, String facts, @Nullable Object... arguments) {
        if (!kept) {
            throw new AssertionError("broken promise " + this + ": " + facts.formatted(arguments));
        }
    }
}
