package io.kvorum.ctl.metrics;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A cumulative histogram: the number of observations up to each upper bound. Immutable. */
public final class Histogram {
    private final NavigableMap<Double, Double> upTo;

    Histogram(NavigableMap<Double, Double> upTo) {
        this.upTo = upTo;
    }

    private double count() {
        return upTo.isEmpty() ? 0 : upTo.lastEntry().getValue();
    }

    /** The observations since an earlier sample of this histogram. The counts of a restarted server begin at zero. */
    public Histogram since(Histogram earlier) {
        if (earlier.count() > count() || !earlier.upTo.keySet().equals(upTo.keySet())) {
            return this;
        }
        NavigableMap<Double, Double> later = new TreeMap<>();
        upTo.forEach((bound, number) -> later.put(bound, number - earlier.upTo.getOrDefault(bound, 0.0)));
        return new Histogram(later);
    }

    /**
     * Estimates a quantile as Prometheus does, by linear interpolation within a bucket.
     *
     * @param part from 0 to 1
     * @return NaN if there are no observations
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
