package io.kvorum.ctl.check;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeResponse;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Output;
import io.kvorum.cli.text.Quoted;
import io.kvorum.client.keys.KeyPrefix;
import io.kvorum.ctl.server.Server;
import io.kvorum.ctl.server.ServerFailure;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/**
 * Finds the keys that only a mirror's destination has. They were deleted at the source while the mirror was down, or belong to another
 * writer; only the user or the source's history can tell.
 */
record ExtraKeys(Server from, ByteString prefix, Server to, ByteString newPrefix) {
    static final String FLAG = "extra-keys";

    private static final String UNREADABLE =
            "cannot compare the destination with the source: " + ErrorCode.PERMISSION_DENIED.text();
    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    /** Deletes the extra keys, or fails if there are any. Returns the source's revision that was compared. */
    long resolve(boolean delete) {
        KeyPages source = source();
        KeyPages destination = destination()
                .orElseThrow(() -> new Failure(
                        Failure.ERROR, UNREADABLE + ". Give --dest-user read permission, or add --extra-keys=keep"));
        if (delete
                && source.clusterId() == destination.clusterId()
                && prefix.startsWith(newPrefix)
                && !prefix.equals(newPrefix)) {
            throw Failure.badArguments(
                    "--extra-keys=delete would delete the source, which has the destination's cluster ID and lies under its prefix;"
                            + " choose another --dest-prefix");
        }
        AtomicLong count = new AtomicLong();
        StringBuilder first = new StringBuilder();
        compare(source, destination, (original, copy) -> {
            if (delete) {
                delete(copy);
            } else if (count.getAndIncrement() == 0) {
                first.append(Quoted.quote(copy.toByteArray()));
            }
        });
        if (count.get() > 0) {
            throw new Failure(
                    Failure.ERROR,
                    "the destination has keys that the source lacks (" + count + ", the first is "
                            + first
                            + "); nothing was written. Add --extra-keys=delete to make it equal, or --extra-keys=keep");
        }
        return source.revision();
    }

    /**
     * Fails only on the extra keys that the source's history shows as deleted, because migrations with etcdctl copy into clusters that
     * have keys of their own. Returns the source's revision that was compared.
     */
    long refuseDeleted(Output error) {
        KeyPages source = source();
        DeletedKeys deleted = new DeletedKeys(from, prefix, source.revision());
        destination()
                .ifPresentOrElse(
                        destination -> compare(source, destination, deleted::add),
                        () -> error.line(
                                "Warning: " + UNREADABLE + ". Keys that were deleted at the source may remain"));
        deleted.requireNone(error);
        return source.revision();
    }

    /** Visits each extra key, with its name at the source and at the destination. */
    private void compare(KeyPages source, KeyPages destination, BiConsumer<ByteString, ByteString> visitor) {
        KeyValue original = source.next();
        for (KeyValue copy = destination.next(); copy != null; copy = destination.next()) {
            ByteString key = prefix.concat(copy.getKey().substring(newPrefix.size()));
            while (original != null && ORDER.compare(original.getKey(), key) < 0) {
                original = source.next();
            }
            if (original == null || !original.getKey().equals(key)) {
                visitor.accept(key, copy.getKey());
            }
        }
    }

    private KeyPages source() {
        return new KeyPages(from, new KeyPrefix(prefix).range().setKeysOnly(true));
    }

    /** Empty if the user may not read it. */
    private Optional<KeyPages> destination() {
        try {
            return Optional.of(new KeyPages(to, new KeyPrefix(newPrefix).range().setKeysOnly(true)));
        } catch (ServerFailure failure) {
            if (failure.is(ErrorCode.PERMISSION_DENIED.text())) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    private void delete(ByteString key) {
        DeleteRangeRequest request = DeleteRangeRequest.newBuilder().setKey(key).build();
        to.persistent().call("etcdserverpb.KV/DeleteRange", request, DeleteRangeResponse.parser(), Server.UNLIMITED);
    }
}
