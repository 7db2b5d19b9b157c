package io.kvorum.benchmarks.performance;

import io.kvorum.api.etcdserverpb.RequestOp;
import java.util.List;
import java.util.function.LongPredicate;

/** Sends {@link ArchivedWrites} to an empty store as fast as it accepts them. */
final class ReplayTrial extends PooledTrial {
    private final List<List<RequestOp>> transactions;
    private final double secondsMax;

    ReplayTrial(List<List<RequestOp>> transactions, double secondsMax) {
        super("replay");
        this.transactions = transactions;
        this.secondsMax = secondsMax;
    }

    @Override
    public String name() {
        return "replay";
    }

    @Override
    List<Result> run(ClientPool clients) throws InterruptedException {
        LongPredicate continues = during(secondsMax).and(n -> n < transactions.size());
        return List.of(result("", clients.run(continues, n -> clients.write(transactions.get((int) n)))));
    }
}
