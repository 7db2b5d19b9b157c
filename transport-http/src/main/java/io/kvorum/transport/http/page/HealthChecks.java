package io.kvorum.transport.http.page;

import io.kvorum.api.NodeHealth;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.transport.http.exchange.HttpHandler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The checks that tell whether a member lives and whether it is to get requests (H95). */
public final class HealthChecks {
    private final NodeHealth health;
    private final OneKeyRead read;
    private final BooleanSupplier serves;
    private final Supplier<Optional<String>> stuckLane;
    private final Metrics metrics;

    /** @param serves whether clients are answered, who wait while a member returns; asked for on event loops */
    public HealthChecks(
            NodeHealth health,
            OneKeyRead read,
            BooleanSupplier serves,
            Supplier<Optional<String>> stuckLane,
            Metrics metrics) {
        this.health = health;
        this.read = read;
        this.serves = serves;
        this.stuckLane = stuckLane;
        this.metrics = metrics;
    }

    /** Both pages, and each check as a page of its own, by their paths. */
    public Map<String, HttpHandler> pages() {
        Map<String, HttpHandler> pages = new HashMap<>();
        add(pages, "livez", Stream.of("serializable_read"));
        add(pages, "readyz", Stream.of("data_corruption", "serializable_read", "linearizable_read", "non_learner"));
        return pages;
    }

    private void add(Map<String, HttpHandler> pages, String type, Stream<String> names) {
        List<HealthCheck> checks = names.map(name -> new HealthCheck(type, name, probe(name), metrics))
                .toList();
        pages.put("/" + type, new ChecksPage(checks));
        checks.forEach(check -> pages.put("/" + type + "/" + check.name(), new ChecksPage(List.of(check))));
    }

    private HealthProbe probe(String name) {
        return switch (name) {
            case "data_corruption" ->
                (exchange, outcome) -> outcome.accept(isCorrupt() ? "alarm activated: CORRUPT" : null);
            case "serializable_read" ->
                (exchange, outcome) -> stuckLane
                        .get()
                        .ifPresentOrElse(
                                lane -> outcome.accept(
                                        "lane " + lane + " is stuck; take a thread dump, then restart the member"),
                                () -> read.ask(exchange, true, outcome));
            case "linearizable_read" ->
                (exchange, outcome) -> {
                    Optional<String> stall = health.stall();
                    if (stall.isPresent()) {
                        outcome.accept("the member is stalled: " + stall.get());
                    } else if (serves.getAsBoolean()) {
                        read.ask(
                                exchange,
                                false,
                                failure -> outcome.accept(failure == null ? null : withCause(failure)));
                    } else {
                        outcome.accept(withCause("the member is not serving clients yet"));
                    }
                };
            case "non_learner" ->
                (exchange, outcome) -> outcome.accept(health.isLearner() ? "not supported for learner" : null);
            default -> throw new IllegalArgumentException("unknown check " + name);
        };
    }

    private String withCause(String failure) {
        return failure
                + health.connectionProblem().map(problem -> ": " + problem).orElse("");
    }

    private boolean isCorrupt() {
        return health.alarms().stream().anyMatch(alarm -> alarm.getAlarm() == AlarmType.CORRUPT);
    }
}
