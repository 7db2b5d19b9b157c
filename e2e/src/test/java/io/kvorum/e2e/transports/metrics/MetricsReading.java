package io.kvorum.e2e.transports.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a page of {@code /metrics} said at one moment.
 *
 * @param families by name
 */
record MetricsReading(Map<String, Family> families) {
    private static final Pattern MEMBER_ID = Pattern.compile("(server_id|Local|Remote|To|From)=\"[0-9a-f]+\"");
    private static final Pattern BOUND = Pattern.compile(",?le=\"([^\"]+)\"");
    private static final Pattern LABEL_VALUE = Pattern.compile("=\"[^\"]*\"");

    /**
     * All series of one name.
     *
     * @param type as the page says it
     * @param bounds of the buckets, as they are written; empty if it is no histogram
     * @param values by labels; of a histogram the number of observations
     */
    record Family(String type, List<String> bounds, Map<String, Double> values) {
        /** The names of the labels of each series, without repetition. */
        List<String> labelNames() {
            return values.keySet().stream()
                    .map(labels -> LABEL_VALUE.matcher(labels).replaceAll(""))
                    .distinct()
                    .toList();
        }
    }

    /** Reads the text format. */
    static MetricsReading of(String page) {
        Map<String, Family> families = new TreeMap<>();
        Family present = null;
        String name = "";
        for (String line : page.split("\n")) {
            if (line.startsWith("# TYPE ")) {
                String[] words = line.split(" ");
                name = words[2];
                present = new Family(words[3], new ArrayList<>(), new TreeMap<>());
                families.put(name, present);
            } else if (!line.startsWith("#") && present != null) {
                int end = line.lastIndexOf(' ');
                add(present, line.substring(name.length(), end), Double.parseDouble(line.substring(end + 1)));
            }
        }
        return new MetricsReading(families);
    }

    private static void add(Family family, String series, double value) {
        String labels = MEMBER_ID.matcher(series).replaceAll("$1=\"id\"");
        if (!family.type.equals("histogram")) {
            family.values.put(labels, value);
        } else if (labels.startsWith("_count")) {
            family.values.put(labels.substring("_count".length()), value);
        } else if (labels.startsWith("_bucket")) {
            BOUND.matcher(labels)
                    .results()
                    .map(found -> found.group(1))
                    .filter(bound -> !family.bounds.contains(bound))
                    .forEach(family.bounds::add);
        }
    }

    /** All series of one name together. */
    double sum(String name) {
        return Objects.requireNonNull(families.get(name)).values.values().stream()
                .mapToDouble(Double::doubleValue)
                .sum();
    }

    /** What was counted since an earlier reading; gauges as they are now. Series with labels that stand at 0 are left out. */
    MetricsReading since(MetricsReading earlier) {
        Map<String, Family> changes = new TreeMap<>();
        families.forEach((name, family) -> {
            Map<String, Double> values = new TreeMap<>();
            Family before = family.type.equals("gauge") ? null : earlier.families.get(name);
            family.values.forEach((labels, value) -> {
                double change = value - (before == null ? 0 : before.values.getOrDefault(labels, 0.0));
                if (change != 0 || labels.isEmpty()) {
                    values.put(labels, change);
                }
            });
            changes.put(name, new Family(family.type, family.bounds, values));
        });
        return new MetricsReading(changes);
    }

    /** One line for each family, one more for each of its series. */
    String recorded() {
        StringBuilder text = new StringBuilder();
        families.forEach((name, family) -> {
            text.append(name).append(' ').append(family.type);
            family.bounds.forEach(bound -> text.append(' ').append(bound));
            text.append('\n');
            family.values.forEach((labels, value) ->
                    text.append('\t').append(labels).append('\t').append(value).append('\n'));
        });
        return text.toString();
    }

    /** Reads what {@link #recorded} gave. */
    static MetricsReading ofRecording(String text) {
        Map<String, Family> families = new TreeMap<>();
        Family present = null;
        for (String line : text.split("\n")) {
            if (line.startsWith("\t")) {
                String[] parts = line.split("\t");
                Objects.requireNonNull(present).values.put(parts[1], Double.parseDouble(parts[2]));
            } else {
                List<String> words = List.of(line.split(" "));
                present = new Family(words.get(1), words.subList(2, words.size()), new TreeMap<>());
                families.put(words.get(0), present);
            }
        }
        return new MetricsReading(families);
    }

    /** Without those that are about something else than the server. */
    MetricsReading without(String prefix) {
        return new MetricsReading(families.entrySet().stream()
                .filter(family -> !family.getKey().startsWith(prefix))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (one, other) -> one, TreeMap::new)));
    }
}
