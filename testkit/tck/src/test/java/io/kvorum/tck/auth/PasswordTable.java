package io.kvorum.tck.auth;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.auth.Authenticator;
import io.kvorum.spi.auth.Credential;
import io.kvorum.spi.auth.Identity;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A correct password authenticator, whose subclasses each break one rule. */
class PasswordTable implements Authenticator {
    private static final Map<String, String> ROLES = Map.of("alice", "reader", "bob", "writer", "root", "root");

    boolean stalled;

    static String passwordOf(String user) {
        return "secret of " + user;
    }

    @Override
    public CompletionStage<Optional<Identity>> authenticate(Credential credential) {
        if (!(credential instanceof Credential.Password login)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return stalled
                ? whileStalled(login)
                : CompletableFuture.completedFuture(Optional.ofNullable(ROLES.get(login.user()))
                        .filter(role -> matches(login))
                        .map(role -> identity(login.user(), role)));
    }

    CompletionStage<Optional<Identity>> whileStalled(Credential.Password login) {
        return CompletableFuture.failedFuture(new ComponentException("the directory does not respond"));
    }

    boolean matches(Credential.Password login) {
        return login.password().equals(passwordOf(login.user()));
    }

    Identity identity(String user, String role) {
        return new Identity(user, Set.of(role), false, Instant.MAX);
    }
}
