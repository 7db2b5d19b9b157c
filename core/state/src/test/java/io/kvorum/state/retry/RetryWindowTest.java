package io.kvorum.state.retry;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import io.kvorum.api.answer.Header;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.access.Caller;
import io.kvorum.state.command.Command;
import io.kvorum.state.command.Operation;
import io.kvorum.state.part.Handler;
import io.kvorum.state.part.Outcome;
import io.kvorum.state.part.Replacement;
import io.kvorum.state.part.Turn;
import io.kvorum.tck.sim.RecordedMetrics;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What is remembered, and for how long. */
class RetryWindowTest {
    private static final Operation<StringValue, StringValue> ECHO =
            new Operation<>(99, "Echo", StringValue.parser()).answeredBy(StringValue.parser());

    private final TreeMap<Bytes, Bytes> rows = new TreeMap<>();
    private int executed;
    private RetryWindow window = newWindow();

    private static RetryWindow newWindow() {
        return new RetryWindow(new RecordedMetrics(), null, () -> Header.EMPTY);
    }

    @Test
    void theNewestAreKeptUpToABound() {
        for (int i = 0; i <= RetryWindow.COUNT_MAX; i++) {
            send("id " + i, 0);
        }
        assertThat(rows).hasSize(RetryWindow.COUNT_MAX);
        assertThat(isCarriedOut("id 1", 0)).isFalse();
        assertThat(isCarriedOut("id 0", 0)).isTrue();
    }

    @Test
    void theTimeOfTheCommandsEndsWhatIsOldAndAWrongClockDoesNotEndWhatIsNew() {
        long late = 2 * RetryWindow.AGE_MAX.toMillis();
        send("old", 0);
        send("wrong clock", late);
        assertThat(isCarriedOut("old", 0)).as("few are kept for long").isFalse();

        for (int i = 0; i < RetryWindow.COUNT_MIN; i++) {
            send("id " + i, late);
        }
        assertThat(isCarriedOut("old", late)).isTrue();
        assertThat(isCarriedOut("id 0", late)).isFalse();
    }

    @Test
    void longOutcomesPushOthersOut() {
        for (int i = 0; i < 20; i++) {
            send("id " + i, 0, "x".repeat(1 << 20));
        }
        assertThat(rows).hasSizeBetween(14, 16);
    }

    @Test
    void aRestartedMemberForgetsWhatTheOthersForget() {
        for (int i = 0; i < 100; i++) {
            send("id " + i, 1_000 - i);
        }
        TreeMap<Bytes, Bytes> before = new TreeMap<>(rows);
        RetryWindow restarted = newWindow();
        Replacement stored = restarted.beginReplacement();
        before.forEach((key, value) -> stored.add(RetryWindow.KEYSPACE, key, value));
        stored.takeOver();

        send("next", 5);
        TreeMap<Bytes, Bytes> here = new TreeMap<>(rows);
        rows.clear();
        rows.putAll(before);
        window = restarted;
        send("next", 5);

        assertThat(rows).isEqualTo(here);
        assertThat(isCarriedOut("id 7", 0)).isFalse();
    }

    private boolean isCarriedOut(String id, long time) {
        int before = executed;
        send(id, time);
        return executed > before;
    }

    private void send(String id, long time) {
        send(id, time, "answer");
    }

    private void send(String id, long time, String answer) {
        Handler<StringValue, StringValue> handler = Handler.answering(ECHO, (request, turn) -> {
            executed++;
            return StringValue.of(answer);
        });
        Turn turn = new Turn();
        Command command =
                Command.decode(Command.encode(Caller.ANONYMOUS, ECHO, 1, 1, time, 0, id, StringValue.of("question")));
        assertThat(window.once(handler, command, StringValue.of("question"), turn, () -> {}))
                .isEqualTo(new Outcome.Answered<>(StringValue.of(answer)));
        apply(turn.batch());
    }

    private void apply(WriteBatch batch) {
        for (int i = 0; i < batch.size(); i++) {
            if (batch.value(i) == null) {
                rows.remove(batch.key(i));
            } else {
                rows.put(batch.key(i), batch.value(i));
            }
        }
    }
}
