package io.kvorum.simulation.measure;

import io.kvorum.spi.Experimental;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The sites, latencies and faults of a {@link Comparison}. Immutable. The text has one statement per line, as in {@link #threeSites};
 * {@code docs/internals/simulation.md} describes them. Experimental until a third-party consensus plug-in uses it.
 */
@Experimental
public final class Scenario {
    private static final int MEMBERS_MAX = 7;
    private static final Duration TIME_MAX = Duration.ofMinutes(10);
    private static final Duration LOCAL_ROUND_TRIP = Duration.ofNanos(500_000);
    private static final Pattern SITE = Pattern.compile("site ([\\w-]+) (\\d{1,9})");
    private static final Pattern ROUND_TRIP = Pattern.compile("rtt (\\S+) (\\S+) (.+)");
    private static final Pattern FAULT = Pattern.compile(
            "(crash|kill|isolate|pause) (?:the leader|member (\\d{1,9})|site (\\S+)) at (.+?)(?: for (.+))?");
    private static final Pattern TIME = Pattern.compile("(\\d+(?:\\.\\d+)?) ?(ms|s)");

    private final String text;
    private final List<String> siteByMember = new ArrayList<>();
    private final Map<List<String>, Duration> roundTrips = new HashMap<>();
    private final List<ScriptedFault> faults = new ArrayList<>();
    private Optional<Duration> sync = Optional.empty();

    enum Action {
        CRASH,
        KILL,
        ISOLATE,
        PAUSE
    }

    /** The members are positions from 0, or empty for the leader. A fault without a duration is permanent. */
    record ScriptedFault(String text, Action action, List<Integer> members, Duration at, Optional<Duration> duration) {}

    private Scenario(String source, String text) {
        this.text = text;
        List<String> lines = text.replace("\uFEFF", "").lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String statement = lines.get(i).replaceFirst("#.*", "").strip().replaceAll("\\s+", " ");
            try {
                add(statement.toLowerCase(Locale.ROOT));
            } catch (IllegalArgumentException invalid) {
                throw new IllegalArgumentException(
                        source + ", line " + (i + 1) + " (" + statement + "): " + invalid.getMessage());
            }
        }
        require(members() > 0, source + " has no members; add a line such as: site east 3");
        for (String one : sites()) {
            for (String other : sites()) {
                require(
                        one.equals(other) || roundTrips.containsKey(List.of(one, other)),
                        source + " lacks a round-trip time; add a line such as: rtt " + one + " " + other + " 60 ms");
            }
        }
    }

    /** Parses a text, or throws an {@link IllegalArgumentException} that names the invalid line. */
    public static Scenario parse(String text) {
        return new Scenario("the scenario", text);
    }

    /** Like {@link #parse}, for a UTF-8 file. */
    public static Scenario read(Path file) {
        try {
            return new Scenario(file.toString(), Files.readString(file));
        } catch (CharacterCodingException encoding) {
            throw new IllegalArgumentException("cannot read the scenario " + file + "; save it as UTF-8", encoding);
        } catch (IOException failure) {
            throw new IllegalArgumentException("cannot read the scenario " + file + ": " + failure, failure);
        }
    }

    /** Spreads 3 to 7 members over three distant sites, and crashes the leader. */
    public static Scenario threeSites(int members) {
        return parse(String.format(Locale.ROOT, """
                site east %d
                site west %d
                site europe %d
                rtt east west 60 ms
                rtt east europe 80 ms
                rtt west europe 140 ms
                sync 2 ms
                crash the leader at 10 s
                """, (members + 2) / 3, (members + 1) / 3, members / 3));
    }

    public int members() {
        return siteByMember.size();
    }

    /** The text that was parsed. */
    public String text() {
        return text;
    }

    List<String> sites() {
        return siteByMember.stream().distinct().toList();
    }

    List<Integer> membersIn(String site) {
        requireSite(site);
        return IntStream.rangeClosed(siteByMember.indexOf(site), siteByMember.lastIndexOf(site))
                .boxed()
                .toList();
    }

    Duration latency(int from, int to) {
        return roundTrips
                .getOrDefault(List.of(siteByMember.get(from), siteByMember.get(to)), LOCAL_ROUND_TRIP)
                .dividedBy(2);
    }

    Duration sync() {
        return sync.orElse(Duration.ZERO);
    }

    List<ScriptedFault> faults() {
        return faults;
    }

    private void add(String statement) {
        Matcher words = SITE.matcher(statement);
        if (words.matches()) {
            addSite(words.group(1), Integer.parseInt(words.group(2)));
        } else if (words.usePattern(ROUND_TRIP).matches()) {
            addRoundTrip(words.group(1), words.group(2), time(words.group(3)));
        } else if (words.usePattern(FAULT).matches()) {
            addFault(words);
        } else if (statement.startsWith("sync ")) {
            require(sync.isEmpty(), "the sync time is given twice");
            sync = Optional.of(time(statement.substring("sync ".length())));
        } else {
            require(
                    statement.isEmpty(),
                    "expected 'site NAME MEMBERS', 'rtt SITE SITE TIME', 'sync TIME' or"
                            + " 'crash|kill|isolate|pause the leader|member N|site NAME at TIME [for TIME]'");
        }
    }

    private void addSite(String name, int size) {
        require(!siteByMember.contains(name), "the site is given twice");
        require(size > 0, "a site needs at least one member");
        require(members() + size <= MEMBERS_MAX, "a cluster has at most " + MEMBERS_MAX + " members");
        siteByMember.addAll(Collections.nCopies(size, name));
    }

    private void addRoundTrip(String one, String other, Duration time) {
        List.of(one, other).forEach(this::requireSite);
        require(roundTrips.put(List.of(one, other), time) == null, "the round-trip time is given twice");
        roundTrips.put(List.of(other, one), time);
    }

    private void addFault(Matcher words) {
        List<Integer> victims = words.group(3) == null ? List.of() : membersIn(words.group(3));
        if (words.group(2) != null) {
            int member = Integer.parseInt(words.group(2));
            require(member >= 1 && member <= members(), "the sites above have members 1 to " + members());
            victims = List.of(member - 1);
        }
        faults.add(new ScriptedFault(
                words.group(),
                Action.valueOf(words.group(1).toUpperCase(Locale.ROOT)),
                victims,
                time(words.group(4)),
                Optional.ofNullable(words.group(5)).map(Scenario::time)));
    }

    private static Duration time(String text) {
        Matcher time = TIME.matcher(text);
        require(time.matches(), "'" + text + "' is not a time such as 0.5 ms or 10 s");
        long nanoseconds =
                Math.round(Double.parseDouble(time.group(1)) * (time.group(2).equals("s") ? 1e9 : 1e6));
        require(nanoseconds <= TIME_MAX.toNanos(), "a time may be at most " + TIME_MAX.toSeconds() + " s");
        return Duration.ofNanos(nanoseconds);
    }

    private void requireSite(String site) {
        require(siteByMember.contains(site), "unknown site " + site + "; the sites above are " + sites());
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
