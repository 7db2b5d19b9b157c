package io.kvorum.benchmarks.performance;

import static io.kvorum.benchmarks.result.Table.text;

import io.kvorum.benchmarks.plot.Markup;
import io.kvorum.benchmarks.profile.Method.Group;
import io.kvorum.benchmarks.profile.Profile;
import io.kvorum.benchmarks.report.model.Section;
import io.kvorum.benchmarks.result.Comparison;
import java.util.List;

/** Draws the time per operation as a stacked bar for each workload and server. */
final class TimeChart {
    private static final String CAPTION =
            "Each call's time is divided among the workload's operations. The black mark is the"
                    + " elapsed time per operation, the inverse of the rate; a request's latency is a multiple of it, because it also waits for"
                    + " other clients' requests. Calls on different threads overlap, so a bar can extend beyond the mark, and the grey part"
                    + " is a lower bound. The thin bar shows calls that requests do not wait for. A plug-in's own threads appear only in the"
                    + " CPU time. Each workload has its own scale.";

    private static final List<Group> GROUPS = List.of(Group.values());
    private static final List<Group> AWAITED =
            GROUPS.stream().filter(group -> group != Group.BACKGROUND).toList();
    private static final String OUTSIDE = "engine, network and clients";
    private static final String OUTSIDE_COLOUR = "#d0d7de";
    private static final int LEFT = 170;
    private static final int BAR_WIDTH = 620;
    private static final int WIDTH = 1040;
    private static final int LINE = 22;
    private static final int LEGEND_COLUMNS = 4;

    private final Comparison results;
    private final Markup svg = new Markup();
    private int y;

    private TimeChart(Comparison results) {
        this.results = results;
    }

    /** Empty if no call was measured. */
    static List<Section.Chart> of(Comparison results) {
        return results.workloads().stream()
                        .flatMap(results::totalProfiles)
                        .allMatch(profile -> profile.methods().isEmpty())
                ? List.of()
                : List.of(new Section.Chart("Where a request's time goes", CAPTION, new TimeChart(results).draw()));
    }

    private String draw() {
        GROUPS.forEach(group -> legend(GROUPS.indexOf(group), group.title, colour(group)));
        legend(GROUPS.size(), OUTSIDE, OUTSIDE_COLOUR);
        y = (GROUPS.size() / LEGEND_COLUMNS + 1) * LINE;
        results.profiledWorkloads().forEach(this::workload);
        return svg.figure(WIDTH, y);
    }

    private void legend(int position, String title, String colour) {
        int left = position % LEGEND_COLUMNS * (WIDTH / LEGEND_COLUMNS);
        int top = position / LEGEND_COLUMNS * LINE;
        svg.add("<rect x='%d' y='%d' width='12' height='12' fill='%s'/>", left, top, colour);
        svg.add("<text x='%d' y='%d'>%s</text>", left + 17, top + 11, title);
    }

    private void workload(String workload) {
        double longest = results.totalProfiles(workload)
                .mapToDouble(profile -> Math.max(
                        profile.micros(Group.BACKGROUND),
                        AWAITED.stream().mapToDouble(profile::micros).sum() + profile.microsOutsideCalls()))
                .max()
                .orElseThrow();
        svg.add("<text y='%d' font-weight='600'>%s</text>", y + 16, workload);
        y += LINE;
        for (String server : results.servers()) {
            results.totalProfile(workload, server).ifPresent(profile -> server(server, profile, BAR_WIDTH / longest));
        }
    }

    /** @param scale pixels per µs */
    private void server(String server, Profile profile, double scale) {
        svg.add("<text x='%d' y='%d' text-anchor='end'>%s</text>", LEFT - 8, y + 12, server);
        if (profile.hasCalls()) {
            double x = LEFT;
            for (Group group : AWAITED) {
                x += bar(x, y, 14, profile.micros(group), scale, group.title, colour(group));
            }
            bar(x, y, 14, profile.microsOutsideCalls(), scale, OUTSIDE, OUTSIDE_COLOUR);
            Group background = Group.BACKGROUND;
            bar(LEFT, y + 15, 4, profile.micros(background), scale, background.title, colour(background));
        } else {
            svg.add("<text x='%d' y='%d'>calls not measured</text>", LEFT, y + 12);
        }
        svg.add("<rect x='%.1f' y='%d' width='2' height='18'/>", LEFT + profile.elapsedMicros() * scale - 1, y - 2);
        svg.add(
                "<text x='%d' y='%d'>%s µs elapsed, %s µs CPU</text>",
                LEFT + BAR_WIDTH + 12, y + 12, text(profile.elapsedMicros()), text(profile.cpuMicros()));
        y += LINE;
    }

    /** Returns the width. */
    private double bar(double left, int top, int height, double micros, double scale, String title, String colour) {
        if (micros > 0) {
            svg.add(
                    "<rect x='%.1f' y='%d' width='%.1f' height='%d' fill='%s'><title>%s: %s µs</title></rect>",
                    left, top, micros * scale, height, colour, title, text(micros));
        }
        return micros * scale;
    }

    private static String colour(Group group) {
        return Markup.colour(GROUPS.indexOf(group));
    }
}
