package io.kvorum.ctl.metrics;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** How often a measured value was at most so large, by upper bounds. Immutable. */
public final class Histogram {
    /** One in which nothing was measured. */
    public static final Histogram EMPTY = new Histogram(new TreeMap<>());

    private final NavigableMap<Double, Double> upTo;

    Histogram(NavigableMap<Double, Double> upTo) {
        this.upTo = upTo;
    }

    private double count() {
        return upTo.isEmpty() ? 0 : upTo.lastEntry().getValue();
    }

    /** What was measured after an earlier state of this histogram. A server that has started anew begins at zero. */
    public Histogram since(Histogram earlier) {
        if (earlier.count() > count() || !earlier.upTo.keySet().equals(upTo.keySet())) {
            return this;
        }
        NavigableMap<Double, Double> later = new TreeMap<>();
        upTo.forEach((bound, number) -> later.put(bound, number - earlier.upTo.getOrDefault(bound, 0.0)));
        return new Histogram(later);
    }

    /**
     * The value that this part of all values does not exceed, as Prometheus estimates it: evenly spread between two bounds.
     *
     * @param part from 0 to 1
     * @return NaN if nothing was measured
     */
    public double quantile(double part) {
        double wanted = part * count();
        if (wanted <= 0) {
            return Double.NaN;
        }
        double lowerBound = 0;
        double below = 0;
        for (Map.Entry<Double, Double> bucket : upTo.entrySet()) {
            if (bucket.getValue() >= wanted) {
                return Double.isInfinite(bucket.getKey())
                        ? lowerBound
                        : lowerBound + (bucket.getKey() - lowerBound) * (wanted - below) / (bucket.getValue() - below);
            }
            lowerBound = bucket.getKey();
            below = bucket.getValue();
        }
        return lowerBound;
    }
}
