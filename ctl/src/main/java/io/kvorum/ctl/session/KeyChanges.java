package io.kvorum.ctl.session;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.Event.EventType;
import io.kvorum.client.Watcher;
import io.kvorum.client.error.EtcdException;
import io.kvorum.ctl.server.Server;
import io.kvorum.ctl.server.ServerFailure;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Watches for commands that react to events. They wait through outages of any length; the client resumes them. */
public final class KeyChanges {
    private KeyChanges() {}

    /** Receives events. */
    public interface Observer {
        /** Returns whether to continue. */
        boolean changed(WatchResponse answer, Event event);
    }

    /** Returns when the key was deleted at this revision or later, or may have been: see {@link #observe}. */
    public static void awaitDeletion(Server server, ByteString key, long revision) {
        observe(server, key, ByteString.EMPTY, revision, (answer, event) -> event.getType() != EventType.DELETE);
    }

    /**
     * Passes each event from a revision on to the observer. Returns when the observer says so, or when events were lost to compaction;
     * in both cases the caller reads the keys again.
     */
    public static void observe(Server server, ByteString key, ByteString end, long revision, Observer observer) {
        try {
            follow(server, key, end, revision, answer -> {
                for (Event event : answer.getEventsList()) {
                    if (!observer.changed(answer, event)) {
                        return false;
                    }
                }
                return true;
            });
        } catch (ServerFailure failure) {
            if (!failure.is(ErrorCode.COMPACTED.text())) {
                throw failure;
            }
        }
    }

    /** Passes on the events of each response from a revision on. Ends only with an exception, also for compaction. */
    public static void inAnswers(
            Server server, ByteString key, ByteString end, long revision, Consumer<List<Event>> observer) {
        follow(server, key, end, revision, answer -> {
            observer.accept(answer.getEventsList());
            return true;
        });
    }

    private static void follow(
            Server server, ByteString key, ByteString end, long revision, Predicate<WatchResponse> observer) {
        WatchCreateRequest request = WatchCreateRequest.newBuilder()
                .setKey(key)
                .setRangeEnd(end)
                .setStartRevision(revision)
                .setProgressNotify(true) // keeps the resume position of idle keys ahead of compaction
                .build();
        try (Watcher watcher = server.persistent().client().watch(request)) {
            while (observer.test(watcher.next())) {
                // The observer does the work.
            }
        } catch (EtcdException failure) {
            throw server.failure(failure);
        }
    }
}
