package io.kvorum.simulation.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.Reply;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.AuthDisableRequest;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthRoleDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.kvorum.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.kvorum.api.etcdserverpb.AuthUserDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.kvorum.simulation.node.Fleet;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.tck.sim.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Makes the first users and switches them on, if they are to count in this run; then changes users, roles and passwords at
 * random, and switches users off and on again.
 */
public final class SimulatedAdministrator extends SimulatedVisitor {
    private static final int START_MILLISECONDS_MAX = 4_000;
    private static final int FOUNDING_PAUSE_MILLISECONDS_MAX = 20;
    private static final int PAUSE_MILLISECONDS_MAX = 500;
    /** While users do not count, and no harm is done. */
    private static final int QUIET_PAUSE_MILLISECONDS_MAX = 2_000;
    /** For an answer to one of the first steps, before it is asked for again. */
    private static final Duration PATIENCE = Duration.ofMillis(500);

    /** It is there already, or a deletion that came late is in its way. */
    private static final Set<ErrorCode> SETTLED =
            Set.of(ErrorCode.USER_EXISTS, ErrorCode.ROLE_EXISTS, ErrorCode.USER_NOT_FOUND, ErrorCode.ROLE_NOT_FOUND);

    private static final List<Permission.Type> TYPES =
            List.of(Permission.Type.READ, Permission.Type.WRITE, Permission.Type.READWRITE);

    private final FirstUsers users;
    private final boolean switches;
    private final Consumer<String> trace;
    private final List<Message> foundation;
    private int founded;
    private long patientUntil;
    private long changes;
    private long switchings;
    private boolean on;

    /**
     * Makes one.
     *
     * @param switches whether users are to count
     * @param trace gets readable events
     */
    public SimulatedAdministrator(
            Simulation simulation, Fleet fleet, FirstUsers users, boolean switches, Consumer<String> trace) {
        super(simulation, fleet, "administrator", switches ? PAUSE_MILLISECONDS_MAX : QUIET_PAUSE_MILLISECONDS_MAX);
        this.users = users;
        this.switches = switches;
        this.trace = trace;
        this.foundation = users.foundation();
    }

    /** Begins after a while in which nobody has a name. */
    @Override
    public void start() {
        simulation.after(Duration.ofMillis(random.nextInt(START_MILLISECONDS_MAX)), this::visitLater);
    }

    @Override
    Duration pause() {
        boolean founding = switches && !isFounded();
        return founding ? Duration.ofMillis(1 + random.nextInt(FOUNDING_PAUSE_MILLISECONDS_MAX)) : super.pause();
    }

    /** Some of what was done may be lost. */
    public void beginAnew() {
        founded = 0;
    }

    /** Changes that were acknowledged. */
    public long changes() {
        return changes;
    }

    /** How often users were switched on or off. */
    public long switchings() {
        return switchings;
    }

    private boolean isFounded() {
        return founded == foundation.size();
    }

    @Override
    void visit(SimulatedNode node) {
        if (!switches || isFounded()) {
            ask(node, change());
            return;
        }
        if (simulation.nanoseconds() < patientUntil) {
            return;
        }
        patientUntil = simulation.nanoseconds() + PATIENCE.toNanos();
        int step = founded;
        users.root().call(node, foundation.get(step), Reply.of(answer -> founded(step), failure -> {
            if (failure.code().filter(SETTLED::contains).isPresent()) {
                founded(step);
            }
        }));
    }

    private void founded(int step) {
        // Answers may come late, after it has begun anew or asked again.
        if (founded == step) {
            founded++;
            patientUntil = 0;
            if (isFounded()) {
                switched(true);
            }
        }
    }

    private void switched(boolean nowOn) {
        if (on != nowOn) {
            on = nowOn;
            switchings++;
            trace.accept("authentication is " + (on ? "enabled" : "disabled"));
        }
    }

    private void ask(SimulatedNode node, Message change) {
        users.root().call(node, change, Reply.of(answer -> done(change), failure -> {
            // The name is there already, or not there, or nobody answers.
        }));
    }

    private void done(Message change) {
        changes++;
        if (change instanceof AuthEnableRequest) {
            switched(true);
        } else if (change instanceof AuthDisableRequest) {
            switched(false);
        }
    }

    private Message change() {
        SimulatedUser user = any(users.others());
        String role = any(FirstUsers.ROLES);
        int from = random.nextInt(SimulatedClient.KEYS);
        String key = SimulatedClient.keyName(from);
        String end = SimulatedClient.keyName(from + 1 + random.nextInt(SimulatedClient.KEYS - from));
        return switch (random.nextInt(switches ? 32 : 27)) {
            case 0 -> FirstUsers.add(user);
            case 1 -> AuthUserDeleteRequest.newBuilder().setName(user.name()).build();
            case 2, 3, 4, 5, 6, 7, 8 -> FirstUsers.grant(user.name(), role);
            case 9, 10, 11 ->
                AuthUserRevokeRoleRequest.newBuilder()
                        .setName(user.name())
                        .setRole(role)
                        .build();
            case 12, 13 -> AuthRoleAddRequest.newBuilder().setName(role).build();
            case 14 -> AuthRoleDeleteRequest.newBuilder().setRole(role).build();
            case 15, 16, 17, 18, 19, 20 -> FirstUsers.permit(role, any(TYPES), key, end);
            case 21, 22, 23, 24, 25 ->
                AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole(role)
                        .setKey(ByteString.copyFromUtf8(key))
                        .setRangeEnd(ByteString.copyFromUtf8(end))
                        .build();
            case 26 -> changePassword(any(users.all()));
            case 27 -> AuthDisableRequest.getDefaultInstance();
            default -> AuthEnableRequest.getDefaultInstance();
        };
    }

    private static Message changePassword(SimulatedUser user) {
        return AuthUserChangePasswordRequest.newBuilder()
                .setName(user.name())
                .setPassword(user.newPassword())
                .build();
    }

    private <T> T any(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }
}
