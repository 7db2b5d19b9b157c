package io.kvorum.state.auth;

import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.access.AuthView;

/** The users and roles as entries change them, and as readers see them: those of the last published batch. */
public final class AuthStore {
    private AuthView newest = AuthView.NONE;
    private volatile AuthView published = AuthView.NONE;

    /** Shows the revision of the users under etcd's name. */
    public void measure(Metrics metrics) {
        metrics.gauge(
                "etcd_debugging_auth_revision",
                "Revision of the users and roles; each change increments it.",
                () -> published.revision());
    }

    /** As of the last executed entry. Apply lane. */
    public AuthView newest() {
        return newest;
    }

    /** As readers see it. Any thread. */
    public AuthView published() {
        return published;
    }

    /** Puts another state in the place of the newest one, and stores its revision. Apply lane. */
    void change(AuthView next, WriteBatch batch) {
        AuthRows.putSwitch(next, batch);
        newest = next;
    }

    void replace(AuthView other) {
        newest = other;
        published = other;
    }

    void publish() {
        if (published != newest) {
            published = newest;
        }
    }
}
