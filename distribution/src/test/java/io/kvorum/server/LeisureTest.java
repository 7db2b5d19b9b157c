package io.kvorum.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.RangeRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LeisureTest {
    private long now;
    private long busy;
    private final Leisure leisure = new Leisure(() -> busy, () -> now);

    @Test
    void aMemberHasNoLeisureBeforeAnyWasSeen() {
        assertThat(leisure.getAsBoolean()).isFalse();
    }

    @Test
    void heartbeatsLeaveLeisureAndOneSteadyCallerDoesNot() {
        assertThat(afterASecondWithBusyMilliseconds(20)).isTrue();
        assertThat(afterASecondWithBusyMilliseconds(150)).isFalse();
        assertThat(afterASecondWithBusyMilliseconds(20)).isTrue();
    }

    private boolean afterASecondWithBusyMilliseconds(long milliseconds) {
        now += 1_000_000_000;
        busy += milliseconds * 1_000_000;
        return leisure.getAsBoolean();
    }

    @Test
    void requestsThatReachNoLaneCountAsWork() {
        int reads = 2_000;
        try (Kvorum server = Kvorum.embedded()
                .clientOptions(TestTimeouts::extend)
                .inMemory()
                .port(0)
                .start()) {
            Leisure member = new Leisure(server.node()::busyNanoseconds, () -> now);
            RangeRequest read = RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("key"))
                    .setSerializable(true)
                    .build();
            for (int i = 0; i < reads; i++) {
                server.client().kv().range(read);
            }
            now += 900_000_000;
            assertThat(member.getAsBoolean()).isFalse();
        }
    }
}
