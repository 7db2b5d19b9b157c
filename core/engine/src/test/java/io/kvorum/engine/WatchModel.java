package io.kvorum.engine;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest.FilterType;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The events of a store, computed from its writes. */
final class WatchModel {
    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    private final TreeMap<ByteString, KeyValue> pairs = new TreeMap<>(ORDER);
    private final List<Event> events = new ArrayList<>();
    private long revision = 1;

    long revision() {
        return revision;
    }

    /** One revision of puts. */
    void put(List<String> keys, String value, long lease) {
        revision++;
        for (String text : keys) {
            ByteString key = EngineWorld.bytes(text);
            KeyValue previous = pairs.get(key);
            KeyValue pair = KeyValue.newBuilder()
                    .setKey(key)
                    .setValue(EngineWorld.bytes(value))
                    .setLease(lease)
                    .setModRevision(revision)
                    .setCreateRevision(previous == null ? revision : previous.getCreateRevision())
                    .setVersion(previous == null ? 1 : previous.getVersion() + 1)
                    .build();
            pairs.put(key, pair);
            Event.Builder event = Event.newBuilder().setKv(pair);
            events.add((previous == null ? event : event.setPrevKv(previous)).build());
        }
    }

    /** Deletes pairs in the order of their keys, and returns their number. */
    int delete(Predicate<KeyValue> selected) {
        List<KeyValue> deleted = pairs.values().stream().filter(selected).toList();
        revision += deleted.isEmpty() ? 0 : 1;
        for (KeyValue pair : deleted) {
            pairs.remove(pair.getKey());
            events.add(Event.newBuilder()
                    .setType(Event.EventType.DELETE)
                    .setKv(KeyValue.newBuilder().setKey(pair.getKey()).setModRevision(revision))
                    .setPrevKv(pair)
                    .build());
        }
        return deleted.size();
    }

    /** The events for a watcher from a revision on, all with their previous values. */
    List<Event> eventsOf(WatchCreateRequest request, long firstRevision) {
        return events.stream()
                .filter(event -> event.getKv().getModRevision() >= firstRevision)
                .filter(event -> covers(request, event.getKv().getKey()))
                .filter(event -> !request.getFiltersList()
                        .contains(event.getType() == Event.EventType.PUT ? FilterType.NOPUT : FilterType.NODELETE))
                .toList();
    }

    private static boolean covers(WatchCreateRequest request, ByteString key) {
        return request.getRangeEnd().isEmpty()
                ? key.equals(request.getKey())
                : ORDER.compare(request.getKey(), key) <= 0 && ORDER.compare(key, request.getRangeEnd()) < 0;
    }
}
