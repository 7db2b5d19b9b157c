package io.kvorum.server.preparation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

final class LocalNamesTest {
    /** Has a local variable, a branch, and a way to fail. */
    public static final class Sample implements IntUnaryOperator {
        @Override
        public int applyAsInt(int divisor) {
            int quotientOfSample = 12 / divisor;
            return quotientOfSample > 5 ? quotientOfSample : -quotientOfSample;
        }
    }

    private static final class Loader extends ClassLoader {
        Class<?> define(byte[] file) {
            return defineClass(null, file, 0, file.length);
        }
    }

    @Test
    void aClassLosesTheNamesAndKeepsItsBehaviourAndItsLines() throws Exception {
        byte[] without = LocalNames.removeFrom(sample());

        assertThat(new String(sample(), ISO_8859_1)).contains("quotientOfSample");
        assertThat(new String(without, ISO_8859_1)).doesNotContain("quotientOfSample");
        IntUnaryOperator changed =
                (IntUnaryOperator) new Loader().define(without).getConstructor().newInstance();
        assertThat(changed.applyAsInt(2)).isEqualTo(6);
        assertThat(changed.applyAsInt(4)).isEqualTo(-3);
        assertThat(placeOfFailure(changed)).isEqualTo(placeOfFailure(new Sample()));
    }

    @Test
    void aClassForAJavaThatIsStillToComeStaysAsItIs() throws IOException {
        byte[] future = sample();
        int highByteOfMajorVersion = 6;
        future[highByteOfMajorVersion] = 1;

        assertThat(LocalNames.removeFrom(future.clone())).isEqualTo(future);
    }

    private static String placeOfFailure(IntUnaryOperator sample) {
        StackTraceElement top = catchThrowable(() -> sample.applyAsInt(0)).getStackTrace()[0];
        return top.getFileName() + ":" + top.getLineNumber();
    }

    private static byte[] sample() throws IOException {
        try (InputStream file = Sample.class.getResourceAsStream("LocalNamesTest$Sample.class")) {
            return file.readAllBytes();
        }
    }
}
