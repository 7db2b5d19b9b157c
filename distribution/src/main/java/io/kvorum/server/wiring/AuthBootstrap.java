package io.kvorum.server.wiring;

import com.google.protobuf.Message;
import io.kvorum.api.NodeHealth;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.rpc.Services;
import io.kvorum.host.FileText;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.setting.UserSettings;
import io.kvorum.spi.ComponentException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enables authentication if the settings give root's password. Members may do so concurrently: the requests are repeatable and
 * anonymous, so they change nothing once authentication is enabled.
 */
final class AuthBootstrap {
    private static final Logger LOG = LoggerFactory.getLogger(AuthBootstrap.class);
    private static final String FLAG = "--" + UserSettings.AUTH_ROOT_PASSWORD_FILE.name();
    private static final String ROOT = "root";
    private static final int FILE_BYTES_MAX = 4096;

    private final List<Message> requests;

    AuthBootstrap(Configuration configuration) {
        String file = configuration.get(UserSettings.AUTH_ROOT_PASSWORD_FILE);
        String password = file.isEmpty() ? configuration.get(UserSettings.AUTH_ROOT_PASSWORD) : readPassword(file);
        requests = password.isEmpty() ? List.of() : requests(password);
    }

    private static String readPassword(String file) {
        try {
            String password = FileText.read(Path.of(file), FILE_BYTES_MAX).strip();
            if (password.isEmpty()) {
                throw new ComponentException(FLAG + "=" + file + " is empty; write root's password to it");
            }
            return password;
        } catch (IOException failure) {
            throw new ComponentException("cannot read " + FLAG + "=" + file + ": " + failure, failure);
        }
    }

    /** Root may already exist with another password, for example in a restored snapshot. */
    private static List<Message> requests(String password) {
        return List.of(
                AuthUserAddRequest.newBuilder()
                        .setName(ROOT)
                        .setPassword(password)
                        .build(),
                AuthUserChangePasswordRequest.newBuilder()
                        .setName(ROOT)
                        .setPassword(password)
                        .build(),
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(ROOT)
                        .setRole(ROOT)
                        .build(),
                AuthEnableRequest.getDefaultInstance());
    }

    /**
     * Blocks until authentication is enabled; does nothing without the setting.
     *
     * @param await waits for a stage, and throws if the member halts first
     */
    void run(Services services, Consumer<CompletionStage<Void>> await) {
        NodeHealth health = services.find(NodeHealth.class).orElseThrow();
        for (Message request : requests) {
            while (!health.asksForUsers() && !attempt(services, request, await)) {
                await.accept(new CompletableFuture<Void>().completeOnTimeout(null, 250, TimeUnit.MILLISECONDS));
            }
        }
    }

    /** Returns false if the request has to be repeated. */
    private static boolean attempt(Services services, Message request, Consumer<CompletionStage<Void>> await) {
        CompletableFuture<Optional<KvorumException>> outcome = new CompletableFuture<>();
        services.call(
                RequestContext.background(Runnable::run),
                request,
                Reply.of(
                        response -> outcome.complete(Optional.empty()),
                        failure -> outcome.complete(Optional.of(failure))));
        await.accept(outcome.thenRun(() -> {}));
        KvorumException failure = outcome.join().orElse(null);
        if (failure == null || failure.is(ErrorCode.USER_EXISTS)) {
            return true;
        }
        if (failure.is(ErrorCode.USER_EMPTY)) {
            return false; // Another member has just enabled authentication.
        }
        if (failure.retry() == Retry.NEVER || failure.is(ErrorCode.NO_SPACE)) {
            throw new ComponentException(
                    "cannot enable authentication: " + failure.text()
                            + "; enable it through another member, or start without root's password",
                    failure);
        }
        LOG.warn("cannot enable authentication yet, retrying: {}", failure.text());
        return false;
    }
}
