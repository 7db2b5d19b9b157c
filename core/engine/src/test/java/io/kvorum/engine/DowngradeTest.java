package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.Maintenance;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.DowngradeInfo;
import io.kvorum.api.etcdserverpb.DowngradeRequest;
import io.kvorum.api.etcdserverpb.DowngradeRequest.DowngradeAction;
import io.kvorum.api.etcdserverpb.DowngradeResponse;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.StatusResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The way back to the release before. */
class DowngradeTest {
    private final EngineWorld world = EngineWorld.of(3);

    @Test
    void r318_onlyOneMinorBackIsValidAndOneJobAtATime() {
        assertThat(downgrade(DowngradeAction.VALIDATE, "3.6").getVersion()).isEqualTo("3.7");
        assertThat(downgrade(DowngradeAction.VALIDATE, "3.6.12").getVersion()).isEqualTo("3.7");
        for (String none : List.of("", "3", "3.", "3.6.", "3.6.x", "v3.6", "three")) {
            assertRefused(DowngradeAction.VALIDATE, none, ErrorCode.WRONG_DOWNGRADE_VERSION_FORMAT);
            assertRefused(DowngradeAction.ENABLE, none, ErrorCode.WRONG_DOWNGRADE_VERSION_FORMAT);
        }
        for (String other : List.of("3.5", "3.7", "3.8", "2.6", "4.6")) {
            assertRefused(DowngradeAction.VALIDATE, other, ErrorCode.INVALID_DOWNGRADE_TARGET_VERSION);
        }

        DowngradeResponse enabled = downgrade(DowngradeAction.ENABLE, "3.6");
        assertThat(enabled.getVersion()).isEqualTo("3.7");
        assertThat(enabled.getHeader().getMemberId()).isEqualTo(2);
        assertRefused(DowngradeAction.ENABLE, "3.6", ErrorCode.DOWNGRADE_IN_PROGRESS);
    }

    @Test
    void r318_whatIsNoActionIsRefused() {
        DowngradeRequest unknown = DowngradeRequest.newBuilder()
                .setActionValue(9)
                .setVersion("3.6")
                .build();
        assertThatThrownBy(() -> world.call(maintenance(1)::downgrade, unknown))
                .hasMessage(ErrorCode.UNKNOWN_METHOD.text());
    }

    @Test
    void r319_theVersionGoesDownAndTheJobEndsWithTheLastMemberOfTheOlderRelease() {
        downgrade(DowngradeAction.ENABLE, "3.6");
        world.run(Duration.ofSeconds(1));
        assertThat(status(3).getStorageVersion()).isEqualTo("3.6.0");
        assertThat(status(3).getDowngradeInfo())
                .isEqualTo(DowngradeInfo.newBuilder()
                        .setEnabled(true)
                        .setTargetVersion("3.6.0")
                        .build());

        for (long member = 3; member >= 1; member--) {
            assertThat(status(2).getDowngradeInfo().getEnabled()).isTrue();
            world.makeDurable(member);
            world.restart(member, config -> EngineWorld.withVersion(config, "3.6.4"), List.of());
            world.run(Duration.ofSeconds(12));
        }

        assertThat(world.nodes.values())
                .allSatisfy(node -> assertThat(node.runtime().halted()).isNull());
        assertThat(status(2).getDowngradeInfo()).isEqualTo(DowngradeInfo.getDefaultInstance());
        assertThat(status(2).getStorageVersion()).isEqualTo("3.6.0");
    }

    @Test
    void r318_aCancelledJobLeavesTheVersionOfTheMembers() {
        assertThat(downgrade(DowngradeAction.CANCEL, "").getVersion())
                .as("with no job")
                .isEqualTo("3.7");
        downgrade(DowngradeAction.ENABLE, "3.6");
        world.run(Duration.ofSeconds(1));
        assertThat(downgrade(DowngradeAction.CANCEL, "").getVersion()).isEqualTo("3.6");
        world.run(Duration.ofSeconds(1));

        assertThat(status(1).getStorageVersion()).isEqualTo("3.7.0");
        assertThat(status(1).getDowngradeInfo().getEnabled()).isFalse();
    }

    private Maintenance maintenance(long member) {
        return world.node(member).service(Maintenance.class);
    }

    private DowngradeResponse downgrade(DowngradeAction action, String version) {
        return world.call(
                maintenance(2)::downgrade,
                DowngradeRequest.newBuilder()
                        .setAction(action)
                        .setVersion(version)
                        .build());
    }

    private void assertRefused(DowngradeAction action, String version, ErrorCode code) {
        assertThatThrownBy(() -> downgrade(action, version)).hasMessage(code.text());
    }

    private StatusResponse status(long member) {
        return world.call(maintenance(member)::status, StatusRequest.getDefaultInstance());
    }
}
