package io.kvorum.tck;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class InheritedPropertiesTest {
    private static final String NAME = "kvorum.test.inherited";
    private static final String VALUE = "a \"b\"=\\\n\u00e4";

    @Test
    void aChildGetsPropertiesThatWereSetAfterTheStartButKeepsItsOwn() throws Exception {
        System.setProperty(NAME, VALUE);
        List<String> command = KilledProcess.command(List.of("-Duser.name=child"), Child.class, this);
        System.clearProperty(NAME);

        Process child = new ProcessBuilder(command).start();
        try {
            assertThat(child.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(child.inputReader().lines()).containsExactly("1", "1");
        } finally {
            child.destroyForcibly();
        }
    }

    static final class Child {
        private Child() {}

        public static void main(String[] arguments) throws ReflectiveOperationException {
            KilledProcess.contract(Object.class, arguments[0]);
            KilledProcess.say(VALUE.equals(System.getProperty(NAME)) ? 1 : 0);
            KilledProcess.say("child".equals(System.getProperty("user.name")) ? 1 : 0);
        }
    }
}
