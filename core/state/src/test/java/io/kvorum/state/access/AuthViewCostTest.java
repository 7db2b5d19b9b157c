package io.kvorum.state.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.management.ThreadMXBean;
import io.kvorum.api.authpb.Role;
import io.kvorum.api.authpb.User;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AuthViewCostTest {
    private static final int USERS = 50_000;

    @Test
    void aChangeDoesNotCopyTheOtherUsersAndRoles() {
        AuthView view = new AuthView(
                true,
                1,
                IntStream.range(0, USERS).mapToObj(n -> user("u" + n)).toList(),
                IntStream.range(0, USERS).mapToObj(n -> role("r" + n)).toList());
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        change(view); // loads the classes

        long before = threads.getCurrentThreadAllocatedBytes();
        AuthView changed = change(view);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        // A single copy takes at least a reference for each entry.
        assertThat(allocated).isPositive().isLessThan(4L * USERS);
        assertThat(changed.users()).containsKeys("new", "u2").doesNotContainKey("u1");
        assertThat(changed.roles()).containsKey("new").doesNotContainKey("r1");
        assertThat(view.users()).containsKey("u1").doesNotContainKey("new");
    }

    private static AuthView change(AuthView view) {
        return view.with(user("new")).with(role("new")).withoutUser("u1").withoutRole("r1", List.of(user("u2")));
    }

    private static User user(String name) {
        return User.newBuilder().setName(ByteString.copyFromUtf8(name)).build();
    }

    private static Role role(String name) {
        return Role.newBuilder().setName(ByteString.copyFromUtf8(name)).build();
    }
}
