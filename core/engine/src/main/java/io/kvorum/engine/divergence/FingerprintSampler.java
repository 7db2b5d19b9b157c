package io.kvorum.engine.divergence;

import io.kvorum.api.kvorumpb.StateFingerprint;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.Signal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Takes the fingerprints for this member's next report. Runs on the apply lane, unless a method says otherwise.
 *
 * <p>Members apply in different batches and report at different times, so the sampled entries are chosen by index: the multiples of a
 * power of two, which doubles whenever the report is full. Members that arrive at different powers still share the multiples of the
 * larger one. An entry that is not sampled costs one test of a bit mask, and a million entries cause fewer than 100 samples.
 */
public final class FingerprintSampler {
    /** With the newest fingerprint and the other fields, a report must stay within the 1024 bytes that its receivers accept. */
    static final int SAMPLES_MAX = 8;

    /** @param generation changes when a snapshot replaces the state */
    record Samples(int generation, List<StateFingerprint> fingerprints) {}

    private final Supplier<StateFingerprint> state;
    private final Signal publication;
    private final List<StateFingerprint> taken = new ArrayList<>();
    private long mask;
    private volatile Samples published = new Samples(0, List.of());

    /** @param state gives the fingerprint after the last executed entry */
    public FingerprintSampler(Lane applyLane, Supplier<StateFingerprint> state) {
        this.state = state;
        this.publication = applyLane.signal(this::publish);
    }

    /** Called after each executed entry. */
    public void onEntry(long index) {
        if ((index & mask) == 0) {
            sample();
        }
    }

    private void sample() {
        taken.add(state.get());
        if (taken.size() > SAMPLES_MAX) {
            mask = 2 * mask + 1;
            taken.removeIf(fingerprint -> (fingerprint.getIndex() & mask) != 0);
        }
    }

    /** Asks the apply lane to publish the samples, and to begin those of the next report. Any thread. */
    public void requestPublication() {
        publication.raise();
    }

    /** Any thread. */
    Samples published() {
        return published;
    }

    /** The newest fingerprint is always included, because an idle cluster reaches no further multiple. */
    private void publish() {
        StateFingerprint newest = state.get();
        if (!taken.contains(newest)) {
            taken.add(newest);
        }
        restart(new Samples(published.generation(), List.copyOf(taken)));
    }

    /** A snapshot has replaced the state, so the earlier fingerprints no longer describe it. */
    public void onReset() {
        restart(new Samples(published.generation() + 1, List.of()));
    }

    private void restart(Samples next) {
        published = next;
        taken.clear();
        mask = 0;
    }
}
