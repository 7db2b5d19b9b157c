package io.kvorum.docs;

import java.lang.ref.WeakReference;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Deploys {@code kvorum-isolated} twice, as a servlet container does. It has only the JDK on its class path. */
final class Redeployment {
    private Redeployment() {}

    /** Takes the jars of the application as arguments. */
    public static void main(String[] jars) throws Exception {
        URL[] urls = new URL[jars.length];
        for (int i = 0; i < jars.length; i++) {
            urls[i] = Path.of(jars[i]).toUri().toURL();
        }
        WeakReference<ClassLoader> first = deploy(urls, false);
        // A cache of method handles in Java 17 keeps the latest loader.
        deploy(urls, true);
        for (int i = 0; i < 100 && first.get() != null; i++) {
            System.gc();
            LockSupport.parkNanos(300_000_000);
        }
        System.out.println("collected: " + (first.get() == null));
    }

    private static WeakReference<ClassLoader> deploy(URL[] jars, boolean halts) throws Exception {
        Path data = Files.createTempDirectory(Path.of(""), "data");
        try (URLClassLoader application = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(application);
            Object builder = application
                    .loadClass("io.kvorum.isolated.Kvorum")
                    .getMethod("embedded")
                    .invoke(null);
            builder.getClass().getMethod("dataDirectory", Path.class).invoke(builder, data);
            builder.getClass().getMethod("port", int.class).invoke(builder, 0);
            try (AutoCloseable server = (AutoCloseable) call(builder, "start")) {
                System.out.println("put: " + put(server));
                if (halts) {
                    Files.move(data, Path.of("moved"));
                    System.out.println("stopped: "
                            + ((CompletableFuture<?>) call(server, "stopped"))
                                    .handle((done, failure) -> failure.getCause())
                                    .get(1, TimeUnit.MINUTES));
                    System.out.println("put: " + put(server));
                }
            }
            return new WeakReference<>(application);
        } finally {
            Thread.currentThread().setContextClassLoader(null);
        }
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }

    private static String put(Object server) throws ReflectiveOperationException {
        Object client = call(server, "client");
        client = client.getClass().getMethod("within", Duration.class).invoke(client, Duration.ofMinutes(1));
        try {
            return "revision "
                    + client.getClass()
                            .getMethod("put", String.class, String.class)
                            .invoke(client, "a", "1");
        } catch (InvocationTargetException failure) {
            return failure.getCause().getMessage();
        }
    }
}
