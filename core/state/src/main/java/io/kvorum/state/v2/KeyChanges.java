package io.kvorum.state.v2;

import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.KeyAnswer.Event;
import io.kvorum.api.v2.KeyAnswer.Refusal;
import io.kvorum.api.v2.KeyError;
import io.kvorum.api.v2.KeyNode;
import io.kvorum.api.v2pb.Action;
import io.kvorum.api.v2pb.KeyWriteRequest;
import io.kvorum.spi.storage.WriteBatch;
import java.util.function.BiConsumer;

/**
 * What requests do to the tree (V64-V101). Reads the request and the state, nothing else. One thread.
 */
final class KeyChanges {
    /** Longest path that is written, in characters; a line of HTTP is no longer. */
    static final int PATH_LENGTH_MAX = 16 * 1024;

    private static final int MILLISECONDS = 1_000;

    /** After it etcd's times cannot tell the moment in nanoseconds: a lifetime that ends later never ends (V96). */
    private static final long LAST_EXPIRATION = Long.MAX_VALUE / 1_000_000;

    private static final int NODE_COST = 256;
    /** Of the names that the store gives, so that their order is that of their making. */
    private static final int IN_ORDER_DIGITS = 20;

    private final KeyState state;
    private final KeyTree tree;
    private final long now;
    private final BiConsumer<PastEvent, TreeNode> changes;

    /**
     * @param now wall time in milliseconds: lifetimes begin and end by it
     * @param changes hears of each change, and of what is gone with all that was in it, or null
     */
    KeyChanges(KeyState state, long now, BiConsumer<PastEvent, TreeNode> changes) {
        this.state = state;
        this.tree = state.tree();
        this.now = now;
        this.changes = changes;
    }

    /** Refuses what no client can ask for through a member in order. */
    static void check(KeyWriteRequest request) {
        switch (request.getAction()) {
            case SET, CREATE, UPDATE, COMPARE_AND_SWAP, DELETE, COMPARE_AND_DELETE -> {
                if (request.getPath().length() > PATH_LENGTH_MAX) {
                    throw invalid("a path of " + request.getPath().length() + " characters is too long");
                }
            }
            default -> throw invalid("no change of a key: " + request.getActionValue());
        }
    }

    private static KvorumException invalid(String text) {
        return KvorumException.withText(StatusCode.INVALID_ARGUMENT, text, Retry.NEVER);
    }

    /** Estimated bytes that a request adds to the storage. */
    static long cost(KeyWriteRequest request) {
        return switch (request.getAction()) {
            case DELETE, COMPARE_AND_DELETE -> 0;
            default -> {
                long nodes = 1 + request.getPath().chars().filter(c -> c == '/').count();
                yield nodes * NODE_COST + request.getValue().length();
            }
        };
    }

    /** Executes a request that has passed the {@link #check}. */
    KeyAnswer execute(KeyWriteRequest request, WriteBatch batch) {
        KeyPath path = KeyPath.of(request.getPath());
        if (request.getAction() == Action.CREATE && request.getInOrder()) {
            String number = Long.toString(state.index() + 1);
            path = path.child("0".repeat(IN_ORDER_DIGITS - number.length()) + number);
        }
        if (path.isRoot()) {
            // Only this one is judged by the kind of the node (V89).
            return request.getAction() == Action.COMPARE_AND_DELETE
                    ? refusal(KeyError.NOT_A_FILE, "")
                    : refusal(KeyError.ROOT_IS_READ_ONLY, path.key());
        }
        Trail trail = tree.find(path);
        return switch (request.getAction()) {
            case SET -> set(request, trail, batch);
            case CREATE -> create(request, trail, batch);
            case UPDATE -> update(request, trail, batch);
            case COMPARE_AND_SWAP -> compareAndSwap(request, trail, batch);
            case DELETE -> delete(request, trail, batch);
            case COMPARE_AND_DELETE -> compareAndDelete(request, trail, batch);
            default -> throw new IllegalArgumentException("not checked: " + request.getAction());
        };
    }

    private KeyAnswer set(KeyWriteRequest request, Trail trail, WriteBatch batch) {
        TreeNode present = trail.end();
        if (trail.isBlocked() || present == null && request.getRefresh()) {
            return trail.missing(state.index());
        }
        if (present == null) {
            return make(request, trail, batch);
        }
        if (present.isDirectory()) {
            return refusal(KeyError.NOT_A_FILE, trail.path().key());
        }
        long index = state.index() + 1;
        TreeNode node = request.getDirectory()
                ? TreeNode.directory(present.number(), expiration(request), index)
                : TreeNode.file(present.number(), newValue(request, present), expiration(request), index);
        tree.replace(trail, node, batch);
        return changed(request, trail, node, present, batch);
    }

    private KeyAnswer create(KeyWriteRequest request, Trail trail, WriteBatch batch) {
        if (trail.isBlocked()) {
            return trail.missing(state.index());
        }
        return trail.end() != null ? refusal(KeyError.KEY_EXISTS, trail.path().key()) : make(request, trail, batch);
    }

    private KeyAnswer make(KeyWriteRequest request, Trail trail, WriteBatch batch) {
        String value = request.getDirectory() ? null : request.getValue();
        TreeNode node = tree.create(trail, value, expiration(request), state.index() + 1, batch);
        return changed(request, trail, node, null, batch);
    }

    private KeyAnswer update(KeyWriteRequest request, Trail trail, WriteBatch batch) {
        TreeNode present = trail.end();
        if (present == null) {
            return trail.missing(state.index());
        }
        if (!present.isDirectory()) {
            return swap(request, trail, batch);
        }
        if (!request.getValue().isEmpty()) {
            return refusal(KeyError.NOT_A_FILE, trail.path().key());
        }
        tree.replace(trail, present.withExpiration(expiration(request)), batch);
        // The answer tells the index of this change; the directory itself keeps that of its creation (V81).
        TreeNode told = present.changed(null, expiration(request), state.index() + 1);
        return changed(request, trail, told, present, batch);
    }

    private KeyAnswer compareAndSwap(KeyWriteRequest request, Trail trail, WriteBatch batch) {
        Refusal refusal = compare(request, trail);
        return refusal != null ? refusal : swap(request, trail, batch);
    }

    private KeyAnswer swap(KeyWriteRequest request, Trail trail, WriteBatch batch) {
        TreeNode present = trail.end();
        TreeNode node = present.changed(newValue(request, present), expiration(request), state.index() + 1);
        tree.replace(trail, node, batch);
        return changed(request, trail, node, present, batch);
    }

    private KeyAnswer delete(KeyWriteRequest request, Trail trail, WriteBatch batch) {
        TreeNode present = trail.end();
        if (present == null) {
            return trail.missing(state.index());
        }
        if (present.isDirectory() && !request.getRecursive()) {
            if (!request.getDirectory()) {
                return refusal(KeyError.NOT_A_FILE, trail.path().key());
            }
            if (!present.children().isEmpty()) {
                return refusal(KeyError.DIRECTORY_NOT_EMPTY, trail.path().key());
            }
        }
        return remove(request.getAction(), trail, batch);
    }

    private KeyAnswer compareAndDelete(KeyWriteRequest request, Trail trail, WriteBatch batch) {
        Refusal refusal = compare(request, trail);
        return refusal != null ? refusal : remove(request.getAction(), trail, batch);
    }

    /** Ends the node whose lifetime was over first (V97, V98); null if there is none. */
    KeyAnswer expireOne(WriteBatch batch) {
        KeyPath path = tree.lifetimes().firstOverAt(now);
        return path == null ? null : remove(Action.EXPIRE, tree.find(path), batch);
    }

    private KeyAnswer remove(Action action, Trail trail, WriteBatch batch) {
        TreeNode gone = trail.end();
        tree.remove(trail, batch);
        String key = trail.path().key();
        long index = state.index() + 1;
        KeyNode rest = KeyNode.removed(key, gone.isDirectory(), index, gone.createdIndex());
        Event event = new Event(action, rest, ShownNodes.alone(key, gone, now), index);
        tell(new PastEvent(event, false), gone, batch);
        return event;
    }

    private KeyAnswer changed(KeyWriteRequest request, Trail trail, TreeNode node, TreeNode before, WriteBatch batch) {
        String key = trail.path().key();
        KeyNode previous = before == null ? null : ShownNodes.alone(key, before, now);
        Event event = new Event(request.getAction(), ShownNodes.alone(key, node, now), previous, state.index() + 1);
        boolean refresh = request.getRefresh() && request.getAction() != Action.CREATE;
        tell(new PastEvent(event, refresh), null, batch);
        return event;
    }

    private void tell(PastEvent event, TreeNode removed, WriteBatch batch) {
        state.add(event, batch);
        changes.accept(event, removed);
    }

    /** Why the file is not what the client thinks it is; null if it is (V84, V85). */
    private Refusal compare(KeyWriteRequest request, Trail trail) {
        TreeNode present = trail.end();
        if (present == null) {
            return trail.missing(state.index());
        }
        if (present.isDirectory()) {
            return refusal(KeyError.NOT_A_FILE, trail.path().key());
        }
        String value = request.getPreviousValue();
        long index = request.getPreviousIndex();
        String differences = "";
        if (!value.isEmpty() && !value.equals(present.value())) {
            differences = "[" + value + " != " + present.value() + "]";
        }
        if (index != 0 && index != present.modifiedIndex()) {
            differences += (differences.isEmpty() ? "" : " ") + "[" + Long.toUnsignedString(index) + " != "
                    + present.modifiedIndex() + "]";
        }
        return differences.isEmpty() ? null : refusal(KeyError.COMPARE_FAILED, differences);
    }

    private Refusal refusal(KeyError error, String cause) {
        return new Refusal(error, cause, state.index());
    }

    private static String newValue(KeyWriteRequest request, TreeNode present) {
        return request.getRefresh() ? present.value() : request.getValue();
    }

    private long expiration(KeyWriteRequest request) {
        long ttl = request.getTtl();
        boolean endless = !request.hasTtl() || ttl < 0 || ttl > LAST_EXPIRATION / MILLISECONDS;
        long expiration = endless ? Long.MAX_VALUE : now + ttl * MILLISECONDS;
        return expiration > LAST_EXPIRATION ? TreeNode.PERMANENT : expiration;
    }
}
