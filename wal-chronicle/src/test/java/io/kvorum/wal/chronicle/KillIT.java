package io.kvorum.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code kill -9} of a process that appends and syncs, again and again on the same log. The number of rounds comes from
 * system property {@code kvorum.kill.rounds}; {@link #main} is the same as a command: directory, rounds, seed.
 */
final class KillIT {
    @TempDir
    private Path temporary;

    @ParameterizedTest
    @EnumSource
    void wal2_whatWasSyncedSurvivesKills(LogKind kind) throws Exception {
        run(temporary.resolve("wal"), Integer.getInteger("kvorum.kill.rounds", 5), 1, List.of(kind));
    }

    @Test
    void wal2_eachLogGoesOnWithWhatTheOtherOneLeftWhenItWasKilled() throws Exception {
        // It takes three rounds for each log to open what the other one wrote.
        int rounds = Math.max(3, Integer.getInteger("kvorum.kill.rounds", 5));
        run(temporary.resolve("wal"), rounds, 2, List.of(LogKind.values()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"xfs", "overlay-on-xfs"})
    @Tag("deep")
    void wal2_whatWasSyncedSurvivesKillsWhereMappedWritesAreGuarded(String fileSystem) throws Exception {
        try (LoopDisk disk = LoopDisk.mount(temporary, fileSystem, "")) {
            int rounds = Integer.getInteger("kvorum.kill.rounds", 5);
            run(disk.root().resolve("wal"), rounds, 3, List.of(LogKind.CHRONICLE));
        }
    }

    /** Arguments: directory, rounds, seed, kinds of logs that take turns. */
    public static void main(String[] arguments) throws Exception {
        List<LogKind> kinds = Stream.of(arguments).skip(3).map(LogKind::valueOf).toList();
        run(Path.of(arguments[0]), Integer.parseInt(arguments[1]), Long.parseLong(arguments[2]), kinds);
    }

    private static void run(Path directory, int rounds, long seed, List<LogKind> kinds) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        long durable = 0;
        for (int round = 1; round <= rounds; round++) {
            LogKind kind = kinds.get(round % kinds.size());
            Process victim = ChildJvm.start(kind, KillVictim.class, directory.toString(), kind.name());
            try (BufferedReader lines =
                    new BufferedReader(new InputStreamReader(victim.getInputStream(), StandardCharsets.UTF_8))) {
                durable = surviveRound(round, durable, lines, victim, random);
            }
        }
        System.out.println(rounds + " kills, nothing lost; " + durable + " records");
    }

    private static long surviveRound(
            int round, long before, BufferedReader lines, Process victim, SplittableRandom random)
            throws IOException, InterruptedException {
        String opened = lines.readLine();
        assertThat(opened).as("round " + round).startsWith("opened ");
        long last = Long.parseLong(opened.split(" ")[2]);
        assertThat(last).as("records found in round " + round).isGreaterThanOrEqualTo(before);
        int syncs = random.nextInt(12) == 0 ? 0 : random.nextInt(1, 400);
        long durable = last;
        for (int i = 0; i < syncs; i++) {
            durable = durable(lines.readLine()).orElseThrow();
        }
        // By its handle: the process itself would close the pipe, and with it what was said before the end
        victim.toHandle().destroyForcibly();
        victim.waitFor();
        // What the victim had written to the pipe before it was killed counts as acknowledged
        for (Optional<Long> more = durable(readLine(lines)); more.isPresent(); more = durable(readLine(lines))) {
            durable = Math.max(durable, more.get());
        }
        return durable;
    }

    private static String readLine(BufferedReader lines) {
        try {
            return lines.readLine();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The number in a whole line; empty at the end, or if the kill cut the line. */
    private static Optional<Long> durable(String line) {
        return line != null && line.matches("durable \\d+")
                ? Optional.of(Long.parseLong(line.substring(8)))
                : Optional.empty();
    }
}
