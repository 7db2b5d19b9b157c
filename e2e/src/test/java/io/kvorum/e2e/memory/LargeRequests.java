package io.kvorum.e2e.memory;

import com.google.common.util.concurrent.UncheckedExecutionException;
import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.e2e.GrpcClient;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** One client that sends random large requests. All clients use the same keys and leases. */
final class LargeRequests {
    /** Keys of one size, and the most of them that one step puts. */
    private record Shape(ManyKeys keys, int countMax, int valueBytes) {}

    private static final List<Shape> SHAPES = List.of(
            new Shape(new ManyKeys("k/a/"), 400_000, 0),
            new Shape(new ManyKeys("k/b/"), 150_000, 100),
            new Shape(new ManyKeys("k/c/" + "x".repeat(1_000) + "/"), 40_000, 0),
            new Shape(new ManyKeys("k/d/"), 10_000, 12_000),
            new Shape(new ManyKeys("k/e/"), 150, 1_000_000));
    static final ManyKeys ALL = new ManyKeys("k/");
    private static final List<String> KINDS = List.of(
            "put", "put", "put", "delete", "delete", "revoke", "range", "range", "txn", "watch", "watch", "compact",
            "fill");
    private static final int WATCHES_MAX = 3;

    /** An outcome: a request was refused because a member might not be able to apply it. */
    static final String OLDER_RELEASE = "refused for an older release";

    private final GrpcClient client;
    private final Random random;
    private final Queue<Runnable> watches = new ArrayDeque<>();

    LargeRequests(String endpoint, long seed) {
        this.client = new GrpcClient(endpoint);
        this.random = new Random(seed);
    }

    /** @param outcomes gets the kind and the status of each request */
    void sendWhile(BooleanSupplier running, Consumer<String> outcomes) {
        try (client) {
            while (running.getAsBoolean()) {
                String kind = KINDS.get(random.nextInt(KINDS.size()));
                try {
                    send(kind, outcomes);
                    outcomes.accept(kind + ": OK");
                } catch (StatusRuntimeException | UncheckedExecutionException failure) {
                    Status status = Status.fromThrowable(failure);
                    String reason = String.valueOf(status.getDescription());
                    outcomes.accept(
                            reason.contains("older release") || reason.contains("is upgraded")
                                    ? OLDER_RELEASE
                                    : kind + ": " + status.getCode());
                }
            }
        }
    }

    private void send(String kind, Consumer<String> outcomes) {
        switch (kind) {
            case "put" -> put();
            case "fill" -> SmallHeaps.fill(client, random);
            case "delete" ->
                client.kv()
                        .deleteRange(anyKeys()
                                .deletion()
                                .setPrevKv(random.nextBoolean())
                                .build());
            case "revoke" ->
                client.lease()
                        .leaseRevoke(LeaseRevokeRequest.newBuilder()
                                .setID(anyLease())
                                .build());
            case "range" -> client.kv().range(range());
            case "txn" -> client.kv().txn(transaction());
            case "watch" -> watch(outcomes);
            case "compact" ->
                client.kv()
                        .compact(CompactionRequest.newBuilder()
                                .setRevision(revision() - random.nextInt(3))
                                .build());
            default -> throw new IllegalArgumentException(kind);
        }
    }

    private ManyKeys anyKeys() {
        return random.nextInt(5) == 0
                ? ALL
                : SHAPES.get(random.nextInt(SHAPES.size())).keys();
    }

    private long anyLease() {
        return 1L + random.nextInt(3);
    }

    private long revision() {
        return client.get("none").getHeader().getRevision();
    }

    private void put() {
        Shape shape = SHAPES.get(random.nextInt(SHAPES.size()));
        long lease = random.nextInt(3) == 0 ? anyLease() : 0;
        if (lease != 0) {
            try {
                client.lease()
                        .leaseGrant(LeaseGrantRequest.newBuilder()
                                .setID(lease)
                                .setTTL(5 + random.nextInt(60))
                                .build());
            } catch (StatusRuntimeException exists) {
                // Another client has granted it.
            }
        }
        byte[] value = new byte[shape.valueBytes()];
        random.nextBytes(value);
        shape.keys().put(client, 1 + random.nextInt(shape.countMax()), ByteString.copyFrom(value), lease);
    }

    private RangeRequest range() {
        ManyKeys keys = anyKeys();
        RangeRequest.Builder range = keys.range().setKeysOnly(random.nextBoolean());
        if (random.nextInt(3) == 0) {
            range.setSortOrder(RangeRequest.SortOrder.DESCEND).setSortTargetValue(random.nextInt(5));
        }
        return range.setLimit(random.nextInt(3) == 0 ? 1_000 : 0).build();
    }

    private TxnRequest transaction() {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        ManyKeys compared = anyKeys();
        txn.addCompareBuilder()
                .setKey(compared.from())
                .setRangeEnd(compared.end())
                .setTargetValue(random.nextInt(5))
                .setResult(Compare.CompareResult.NOT_EQUAL)
                .setVersion(-1);
        for (int i = random.nextInt(4); i >= 0; i--) {
            if (random.nextBoolean()) {
                txn.addSuccessBuilder().setRequestRange(range());
            } else {
                txn.addSuccessBuilder()
                        .setRequestDeleteRange(anyKeys().deletion().setPrevKv(random.nextBoolean()));
            }
        }
        return txn.addAllFailure(txn.getSuccessList()).build();
    }

    /** A watch stays open while the next requests are sent. One in four never reads. */
    private void watch(Consumer<String> outcomes) {
        if (watches.size() == WATCHES_MAX) {
            watches.remove().run();
        }
        WatchRequest request = WatchRequest.newBuilder()
                .setCreateRequest(anyKeys()
                        .watch()
                        .setPrevKv(random.nextBoolean())
                        .setFragment(random.nextBoolean())
                        .setStartRevision(Math.max(0, revision() - random.nextInt(2_000))))
                .build();
        RawCall call = new RawCall(client.channel(), "etcdserverpb.Watch/Watch", CallOptions.DEFAULT, "", response -> {
            if (response.size() > 4 << 20) {
                outcomes.accept("watch response above 4 MiB");
            }
        });
        call.send(request, random.nextInt(4) == 0 ? 0 : Integer.MAX_VALUE, false);
        watches.add(call::cancel);
    }
}
