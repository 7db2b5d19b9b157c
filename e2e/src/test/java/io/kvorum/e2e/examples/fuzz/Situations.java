package io.kvorum.e2e.examples.fuzz;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WalFactoryDecorator;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.Await;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Records the situations in which storages and logs are called: the method, its thread, what else is open or running, and how it ends.
 * It uses proxies, so that it also sees methods that the SPI gains later.
 */
final class Situations {
    private static final String READER_THREAD = "search-reader";
    private static final Set<String> READS = Set.of("get", "getAll", "scan", "next", "read");
    private static final Set<String> WRITES = Set.of("apply", "append");
    /** They only return what {@code next} has read. */
    private static final Set<String> IGNORED = Set.of("key", "value", "toString", "hashCode", "equals");

    private final Set<String> seen = new ConcurrentSkipListSet<>();
    private final boolean kit;

    /**
     * @param kit makes the result independent of the schedule: the first call of each method lasts until the kit's reader threads have
     *     made all of theirs, and a flush or defragmentation lasts until the kit looks at its stage. An overlap that
     *     only chance has brought about does not count, so a gap in the search fails every run
     */
    Situations(boolean kit) {
        this.kit = kit;
    }

    Set<String> seen() {
        return seen;
    }

    StorageFactory storages(StorageFactory factory) {
        return new StorageFactory() {
            @Override
            public String name() {
                return "recorded";
            }

            @Override
            public List<ConfigKey<?>> configKeys() {
                return factory.configKeys();
            }

            @Override
            public StorageBackend create(Config config, StorageContext context) {
                return new Instance().proxy(StorageBackend.class, "storage", factory.create(config, context));
            }
        };
    }

    WalFactory logs(WalFactory factory) {
        return new WalFactoryDecorator(factory) {
            @Override
            public String name() {
                return "recorded";
            }

            @Override
            public WalOpener create(Config config, WalContext context) {
                WalOpener opener = super.create(config, context);
                return replay -> new Instance().proxy(WriteAheadLog.class, "log", opener.open(replay));
            }
        };
    }

    /** A running call, or something that stays open between calls. Compared by identity. */
    private static final class Activity {
        final String name;
        final Thread thread = Thread.currentThread();
        volatile boolean prolonged;

        Activity(String name) {
            this.name = name;
        }
    }

    /** One open storage or log. */
    private final class Instance {
        private final List<Activity> calls = new ArrayList<>();
        private final List<Activity> open = new ArrayList<>();
        private final Set<Thread> readers = ConcurrentHashMap.newKeySet();
        private final Set<String> prolonged = ConcurrentHashMap.newKeySet();
        private final AtomicLong rounds = new AtomicLong();
        private @Nullable Thread writer;
        private volatile boolean closing;

        <T> T proxy(Class<T> type, String name, Object target) {
            return proxy(type, new Handle(new Activity(name), target));
        }

        private <T> T proxy(Class<T> type, InvocationHandler handler) {
            return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
        }

        private synchronized Activity open(String name) {
            open.add(new Activity(name));
            observe();
            return open.get(open.size() - 1);
        }

        private synchronized boolean close(Activity activity) {
            return open.remove(activity);
        }

        private synchronized void enter(Activity call, String method, Activity handle) {
            if (writer != null && writer != call.thread) {
                seen.add(call.name + " on another thread than the last write");
            }
            if (open.contains(handle) && handle.thread != call.thread) {
                seen.add(call.name + " on another thread than the one that opened it");
            }
            writer = WRITES.contains(method) ? call.thread : writer;
            closing |= method.equals("close") && List.of("storage", "log").contains(handle.name);
            seen.add(call.name);
            calls.add(call);
            observe();
        }

        private synchronized void leave(Activity call) {
            calls.remove(call);
        }

        private void observe() {
            for (Activity call : calls) {
                for (Activity other : calls) {
                    if (other.thread != call.thread
                            && (!kit || call.prolonged || other.prolonged)
                            && READS.contains(other.name.substring(other.name.indexOf('.') + 1))) {
                        seen.add(call.name + " during a read");
                    }
                }
                for (Activity other : open) {
                    boolean byChance = kit && readers.contains(other.thread) && !call.prolonged;
                    if (!byChance
                            && !call.name.startsWith(other.name)
                            && (other.thread != call.thread || !other.name.equals("cursor"))) {
                        seen.add(call.name + " beside a " + other.name);
                    }
                }
            }
        }

        /** Each round of a reader thread calls {@code limits} once, and each thread is in at most one round. */
        private void prolong(Activity call, String method) {
            if (Thread.currentThread().getName().equals(READER_THREAD)) {
                readers.add(Thread.currentThread());
                rounds.addAndGet(method.equals("limits") ? 1 : 0);
            } else if (kit && hasReaders() && prolonged.add(call.name)) {
                call.prolonged = true;
                long enough = rounds.get() + 2L * new HashSet<>(readers).size() + 2;
                Await.until(() -> rounds.get() >= enough || !hasReaders(), 60, "the kit's reader threads");
            }
        }

        private boolean hasReaders() {
            readers.removeIf(reader -> !reader.isAlive());
            return !readers.isEmpty();
        }

        /** The stage stays open until it has completed and the caller has looked at it. */
        private Object stage(String name, CompletionStage<?> stage) {
            Activity running = open(name);
            return proxy(CompletionStage.class, (self, method, arguments) -> {
                CompletionStage<?> slow = kit
                        ? stage
                        : stage.thenApplyAsync(
                                done -> done, CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS));
                return method.invoke(slow.whenComplete((done, failure) -> close(running)), arguments);
            });
        }

        private final class Handle implements InvocationHandler {
            private final Activity activity;
            private final Object target;
            private volatile String progress = "before its first row";

            Handle(Activity activity, Object target) {
                this.activity = activity;
                this.target = target;
            }

            @Override
            public @Nullable Object invoke(Object self, Method method, Object @Nullable [] arguments) throws Throwable {
                String name = method.getName();
                if (IGNORED.contains(name)) {
                    return method.invoke(target, arguments);
                }
                Activity call = new Activity(activity.name + "." + name);
                Object[] given = Objects.requireNonNullElse(arguments, new Object[0]);
                describe(call.name, given);
                enter(call, name, activity);
                Activity load = name.equals("load") ? open("load") : null;
                Object result;
                try {
                    prolong(call, name);
                    result = method.invoke(target, given);
                } catch (InvocationTargetException failed) {
                    // A call that loses the race with close may fail in any way, and one that loses it with an install
                    // may be refused.
                    if (!closing && !(failed.getCause() instanceof StorageException)) {
                        seen.add(call.name + " that throws");
                    }
                    if (load != null) {
                        close(load);
                    }
                    throw Objects.requireNonNull(failed.getCause());
                } finally {
                    leave(call);
                }
                return result(name, load, result);
            }

            private void describe(String call, Object[] arguments) {
                for (Object argument : arguments) {
                    if ((argument instanceof WriteBatch batch && batch.size() == 0)
                            || (argument instanceof List<?> keys && keys.isEmpty())) {
                        seen.add(call + " with an empty argument");
                    } else if (argument instanceof Boolean option) {
                        seen.add(call + " with " + option);
                    }
                }
            }

            private @Nullable Object result(String method, @Nullable Activity load, @Nullable Object result) {
                if (method.equals("next")) {
                    progress = Objects.equals(result, true) ? "before its end" : "at its end";
                } else if (method.equals("close") || method.equals("install")) {
                    String ending = target instanceof RowCursor ? method + " " + progress : method;
                    seen.add(activity.name + (close(activity) ? " ended by " + ending : " closed again"));
                }
                if (result instanceof RowCursor) {
                    return proxy(RowCursor.class, new Handle(open("cursor"), result));
                } else if (result instanceof StorageSnapshot) {
                    return proxy(StorageSnapshot.class, new Handle(open("snapshot"), result));
                } else if (load != null && result != null) {
                    return proxy(LoadedRows.class, new Handle(load, result));
                } else if (result instanceof CompletionStage<?> stage) {
                    return stage("running " + method, stage);
                }
                // Images are optional, and the search does not use them.
                return method.equals("images") ? Optional.empty() : result;
            }
        }
    }
}
