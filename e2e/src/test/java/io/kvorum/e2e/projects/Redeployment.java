package io.kvorum.e2e.projects;

import java.lang.ref.WeakReference;
import java.lang.reflect.InvocationTargetException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Deploys {@code kvorum-isolated} repeatedly, as a servlet container does. It has only the JDK on its class path. */
final class Redeployment {
    private enum Ending {
        CLOSE,
        FAILED_START,
        HALT
    }

    private Redeployment() {}

    /** Takes the jars of the application as arguments. */
    public static void main(String[] jars) throws Exception {
        URL[] urls = new URL[jars.length];
        for (int i = 0; i < jars.length; i++) {
            urls[i] = Path.of(jars[i]).toUri().toURL();
        }
        WeakReference<ClassLoader> first = deploy(urls, Ending.CLOSE);
        WeakReference<ClassLoader> failed = deploy(urls, Ending.FAILED_START);
        // A cache of method handles in Java 17 keeps the latest loader.
        deploy(urls, Ending.HALT);
        for (int i = 0; i < 100 && (first.get() != null || failed.get() != null); i++) {
            System.gc();
            LockSupport.parkNanos(300_000_000);
        }
        System.out.println("collected: " + (first.get() == null && failed.get() == null));
    }

    private static WeakReference<ClassLoader> deploy(URL[] jars, Ending ending) throws Exception {
        Path data = Files.createTempDirectory(Path.of(""), "data");
        try (URLClassLoader application = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(application);
            Object builder = application
                    .loadClass("io.kvorum.isolated.Kvorum")
                    .getMethod("embedded")
                    .invoke(null);
            builder.getClass().getMethod("dataDirectory", Path.class).invoke(builder, data);
            builder.getClass().getMethod("port", int.class).invoke(builder, 0);
            if (ending == Ending.FAILED_START) {
                interruptStart(builder, data);
                return new WeakReference<>(application);
            }
            try (AutoCloseable server = (AutoCloseable) call(builder, "start")) {
                System.out.println("put: " + put(server));
                if (ending == Ending.HALT) {
                    Files.move(data, Path.of("moved"));
                    System.out.println("stopped: "
                            + ((CompletableFuture<?>) call(server, "stopped"))
                                    .handle((done, failure) -> failure.getCause())
                                    .get(1, TimeUnit.MINUTES));
                    System.out.println("put: " + put(server));
                } else {
                    System.out.println("leaked: " + threadsAfterClosing(server, application));
                }
            }
            return new WeakReference<>(application);
        } finally {
            Thread.currentThread().setContextClassLoader(null);
        }
    }

    /** The threads that Tomcat would report. A thread needs only microseconds to exit, so this closes the server many times. */
    private static Set<String> threadsAfterClosing(AutoCloseable server, ClassLoader application) throws Exception {
        Set<String> names = new TreeSet<>();
        Thread[] threads = new Thread[1_000];
        for (int attempt = 0; attempt < 200; attempt++) {
            server.close();
            int count = Thread.enumerate(threads);
            for (int i = 0; i < count; i++) {
                if (!threads[i].equals(Thread.currentThread()) && threads[i].getContextClassLoader() == application) {
                    names.add(threads[i].getName());
                }
            }
        }
        return names;
    }

    /** Interrupts a member that has opened its write-ahead log, and waits for a peer that never responds. */
    private static void interruptStart(Object builder, Path data) throws Exception {
        try (ServerSocket peer = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                ServerSocket own = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String host = "http://127.0.0.1:";
            builder.getClass()
                    .getMethod("cluster", String.class, Map.class)
                    .invoke(builder, "a", Map.of("a", host + own.getLocalPort(), "b", host + peer.getLocalPort()));
            builder.getClass()
                    .getMethod("setting", String.class, String.class)
                    .invoke(builder, "listen-peer-urls", host + 0);
            FutureTask<Object> start = new FutureTask<>(() -> call(builder, "start"));
            Thread starter = new Thread(start);
            starter.start();
            peer.setSoTimeout(10);
            while (!start.isDone() && !Files.exists(data.resolve("member/wal/seg-0000000000000002"))) {
                try {
                    peer.accept().close();
                } catch (SocketTimeoutException none) {
                    // The member is not probing its peer at the moment.
                }
            }
            starter.interrupt();
            start.get();
        } catch (ExecutionException failure) {
            System.out.println(
                    "failed: " + Objects.requireNonNull(failure.getCause()).getCause());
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
            return String.valueOf(Objects.requireNonNull(failure.getCause()).getMessage());
        }
    }
}
