package demo;

import com.google.protobuf.StringValue;
import io.kvorum.isolated.Kvorum;
import io.kvorum.spring.integration.KvorumLockRegistry;
import java.util.concurrent.ExecutionException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Uses the embedded member beside the application's own Netty and protobuf, and exits. */
@SpringBootApplication
public class Shop {
    public static void main(String[] arguments) throws Exception {
        try (ConfigurableApplicationContext context = SpringApplication.run(Shop.class, arguments)) {
            context.getBean(Reports.class).write();
            Kvorum member = context.getBean(Kvorum.class);
            String state = new KvorumLockRegistry(member.client(), "/locks/shop/")
                    .executeLocked("report", () -> member.client().get("/report/state").orElseThrow());
            System.out.println("report: " + StringValue.parseFrom(StringValue.of(state).toByteString()).getValue());
        }
        try {
            Kvorum.embedded().inMemory().setting("heartbeat-interval", "often").startAsync().get();
        } catch (ExecutionException refused) {
            System.out.println("refused: " + refused.getCause());
        }
    }
}
