package io.kvorum.engine.election;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.WatchRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyWatchTest {
    private final List<String> events = new ArrayList<>();
    private final KeyWatch watch = new KeyWatch(Runnable::run, change -> {}, this::closeAfter, () -> true);

    private void closeAfter(KvorumException failure) {
        events.add(failure.getMessage());
        watch.close();
    }

    @Test
    void itCanBeClosedByAFailureThatArrivesWhileItOpens() {
        Watch refusing = (context, sink) -> {
            sink.fail(ErrorCode.CORRUPT.exception());
            return new WatchStream() {
                @Override
                public void request(WatchRequest request) {
                    events.add("request");
                }

                @Override
                public void close() {
                    events.add("close");
                }
            };
        };

        watch.open(refusing, RequestContext.background(Runnable::run), ByteString.EMPTY, ByteString.EMPTY, 1);

        assertThat(events).containsExactly(ErrorCode.CORRUPT.text(), "close");
    }
}
