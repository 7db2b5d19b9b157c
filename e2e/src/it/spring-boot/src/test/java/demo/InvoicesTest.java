package demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.junit.KvorumCluster;
import io.kvorum.spring.integration.KvorumLockRegistry;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.integration.support.locks.LockRegistry;

/** Runs the lock example of docs/spring-boot.md. */
@SpringBootTest
@Import(EtcdForTests.class)
class InvoicesTest {
    @Autowired
    private ApplicationContext context;

    @Test
    void locksWork() throws Exception {
        Invoices invoices = context.getBean(Invoices.class);
        assertThat(invoices.markPaid("42")).isLessThan(invoices.markPaid("42"));
        assertThat(context.getBean(KvorumCluster.class).get("/invoices/42")).contains("paid");

        // These must compile without casts, although LockRegistry is generic only from version 7 on.
        KvorumLockRegistry locks = (KvorumLockRegistry) context.getBean(LockRegistry.class);
        String result = locks.executeLocked("42", Duration.ofMinutes(1), () -> "result");
        locks.executeLocked("42", () -> {
            assertThat(locks.obtain("42").isHeldByCurrentThread()).isTrue();
        });
        assertThat(result).isEqualTo("result");
    }
}
