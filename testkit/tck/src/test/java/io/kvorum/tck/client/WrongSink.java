package io.kvorum.tck.client;

import io.kvorum.api.Sink;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.KvorumException;
import java.util.ArrayDeque;
import java.util.Queue;

/** The end of a watch stream as a wrong transport has it. */
final class WrongSink implements Sink<WatchAnswer> {
    private final Sink<WatchAnswer> right;
    private final ClientFlaw flaw;
    private final Queue<WatchAnswer> kept = new ArrayDeque<>();

    WrongSink(Sink<WatchAnswer> right, ClientFlaw flaw) {
        this.right = right;
        this.flaw = flaw;
        right.onReady(this::sendKept);
    }

    @Override
    public synchronized boolean offer(WatchAnswer element) {
        if (flaw == ClientFlaw.CLI_3_KEEPS_EVERYTHING || flaw == ClientFlaw.CLI_3_TAKES_WHAT_IT_REFUSES) {
            boolean room = right.isReady();
            kept.add(element);
            sendKept();
            return room || flaw == ClientFlaw.CLI_3_KEEPS_EVERYTHING;
        }
        return right.offer(element);
    }

    private synchronized void sendKept() {
        while (!kept.isEmpty() && right.offer(kept.peek())) {
            kept.remove();
        }
    }

    @Override
    public boolean isReady() {
        return right.isReady();
    }

    @Override
    public void onReady(Runnable signal) {
        right.onReady(() -> {
            sendKept();
            signal.run();
        });
    }

    @Override
    public void complete() {
        right.complete();
    }

    @Override
    public void fail(KvorumException failure) {
        if (flaw == ClientFlaw.CLI_1_ENDS_STREAMS_WITHOUT_A_WORD) {
            right.complete();
        } else {
            right.fail(failure);
        }
    }
}
