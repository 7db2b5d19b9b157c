package io.kvorum.testing;

import io.kvorum.api.Maintenance;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.api.rpc.Services;
import io.kvorum.server.Kvorum;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A member in this JVM. */
final class EmbeddedMember implements MemberHost {
    private static final int STATUS_SECONDS = 5;
    private static final int START_SECONDS = 90;

    private final String name;
    private final MemberFiles files;
    private final boolean inMemory;
    private final Supplier<Map<String, String>> settings;
    private final MemberParts parts;
    private final int port = FreePorts.next();
    private final String peerUrl; // a name only: no socket is opened
    private final boolean tls;
    private final MovableClock clock;
    private volatile @Nullable Kvorum server;
    private volatile @Nullable Standstill pause;

    /** @param tls whether the settings name a certificate */
    EmbeddedMember(
            MemberFiles files,
            boolean inMemory,
            Network network,
            MovableClock clock,
            boolean tls,
            Supplier<Map<String, String>> settings) {
        this.name = files.member();
        this.files = files;
        this.inMemory = inMemory;
        this.settings = settings;
        this.clock = clock;
        this.tls = tls;
        this.parts = new MemberParts(files.member(), network);
        this.peerUrl = "http://127.0.0.1:" + files.peerPort();
    }

    @Override
    public String endpoint() {
        return (tls ? "https" : "http") + "://127.0.0.1:" + port;
    }

    @Override
    public String peerUrl() {
        return peerUrl;
    }

    @Override
    public boolean isRunning() {
        return server != null && pause == null;
    }

    @Override
    public void start() {
        resume();
        if (server == null) {
            Kvorum.Builder builder = Kvorum.embedded()
                    .dataDirectory(files.data())
                    .setting("listen-client-urls", endpoint())
                    .setting("advertise-client-urls", endpoint())
                    .clock(clock)
                    .plugin(parts)
                    .setting("name", name)
                    .setting("peer-transport", MemberParts.NETWORK)
                    .setting("listen-peer-urls", peerUrl)
                    .setting("initial-advertise-peer-urls", peerUrl);
            if (inMemory) {
                builder.setting("wal", KeptFiles.partName()).setting("storage", KeptFiles.partName());
            }
            settings.get().forEach(builder::setting);
            server = startInTime(builder);
        }
    }

    /** A member waits for a quorum indefinitely when it starts, so the test needs a timeout. */
    private Kvorum startInTime(Kvorum.Builder builder) {
        FutureTask<Kvorum> start = new FutureTask<>(builder::start);
        new Thread(start, "start of " + name).start();
        try {
            return start.get(START_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failed);
        } catch (TimeoutException late) {
            throw new AssertionError(
                    "member " + name + " is not ready after " + START_SECONDS + " s; check that it can reach a quorum",
                    late);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while member " + name + " starts", interrupted);
        } finally {
            start.cancel(true); // an interrupted start closes what it has opened
        }
    }

    @Override
    public void stop() {
        Kvorum running = server;
        if (running != null) {
            resume();
            server = null;
            running.close();
        }
    }

    @Override
    public void kill() {
        if (server != null) {
            parts.halt();
            stop(); // also resumes a paused member, whose tasks could not finish otherwise
        }
    }

    @Override
    public void pause() {
        if (server == null) {
            throw new IllegalStateException("member " + name + " is not running; call start() first");
        }
        if (pause == null) {
            pause = parts.pause();
        }
    }

    @Override
    public void resume() {
        Standstill present = pause;
        if (present != null) {
            pause = null;
            present.end();
        }
    }

    @Override
    public Disk disk() {
        if (!inMemory) {
            throw new UnsupportedOperationException(
                    "member " + name + " stores its data on disk; disk faults need an in-memory cluster");
        }
        return parts.disk();
    }

    @Override
    public void mendDisk() {
        parts.disk().mend();
    }

    @Override
    public String log() {
        throw new UnsupportedOperationException("member " + name + " runs in this JVM and logs to this JVM's log");
    }

    @Override
    public Optional<StatusResponse> status() {
        Kvorum running = server;
        if (running == null || pause != null) {
            return Optional.empty(); // do not wait for a paused member
        }
        CompletableFuture<StatusResponse> answer = new CompletableFuture<>();
        running.services()
                .find(Maintenance.class)
                .orElseThrow()
                .status(
                        RequestContext.background(Runnable::run),
                        StatusRequest.getDefaultInstance(),
                        Reply.of(answer::complete, answer::completeExceptionally));
        try {
            return Optional.of(answer.get(STATUS_SECONDS, TimeUnit.SECONDS));
        } catch (ExecutionException | TimeoutException ending) {
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    @Override
    public Services services() {
        Kvorum running = server;
        if (running == null) {
            throw new IllegalStateException("member " + name + " is not running; call start() first");
        }
        return running.services();
    }

    @Override
    public void close() {
        kill();
    }
}
