package io.kvorum.engine.divergence;

import com.google.protobuf.UnknownFieldSet;
import io.kvorum.api.kvorumpb.StateFingerprint;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The recent fingerprints of one member. One thread. */
final class FingerprintHistory {
    /** About 30 reports of a busy member. A member that lags by more is compared when it has caught up. */
    static final int FINGERPRINTS_MAX = 256;

    private final TreeMap<Long, StateFingerprint> byIndex = new TreeMap<>();
    private List<StateFingerprint> lastReport = List.of();

    /** Adds the fingerprints of a report, and returns false if they are those of the previous one. */
    boolean add(List<StateFingerprint> report) {
        if (report.isEmpty() || report.equals(lastReport)) {
            return false;
        }
        lastReport = report;
        // A member whose index has decreased has restarted, and may have other data now.
        byIndex.tailMap(report.get(0).getIndex()).clear();
        report.forEach(fingerprint -> byIndex.put(fingerprint.getIndex(), withoutFieldsOfLaterReleases(fingerprint)));
        while (byIndex.size() > FINGERPRINTS_MAX) {
            byIndex.pollFirstEntry();
        }
        return true;
    }

    private static StateFingerprint withoutFieldsOfLaterReleases(StateFingerprint fingerprint) {
        return fingerprint.toBuilder()
                .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                .build();
    }

    Optional<StateFingerprint> at(long index) {
        return Optional.ofNullable(byIndex.get(index));
    }
}
