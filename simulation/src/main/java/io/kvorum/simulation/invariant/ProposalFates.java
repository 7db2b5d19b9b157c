package io.kvorum.simulation.invariant;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalListener;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** What was reported as certainly not committed never commits (CON-4). */
final class ProposalFates {
    private final Violations violations;
    private final CommittedLog committed;
    private final Map<Bytes, ProposalFailure> refused = new LinkedHashMap<>();
    private final Map<Bytes, Integer> attempts = new LinkedHashMap<>();
    private long unknown;

    ProposalFates(Violations violations, CommittedLog committed) {
        this.violations = violations;
        this.committed = committed;
    }

    /** Records a proposal. A command may be proposed again, so only the failure of its latest attempt counts. */
    ProposalListener watch(Bytes command, Consumer<ProposalFailure> onFailure) {
        refused.remove(command);
        int attempt = attempts.merge(command, 1, Integer::sum);
        return new ProposalListener() {
            @Override
            public void accept(ProposalFailure failure) {
                if (attempts.get(command) == attempt) {
                    failed(command, failure);
                }
                onFailure.accept(failure);
            }

            @Override
            public void onTerm(long term) {
                if (onFailure instanceof ProposalListener listener) {
                    listener.onTerm(term);
                }
            }
        };
    }

    private void failed(Bytes command, ProposalFailure failure) {
        if (failure.outcomeUnknown()) {
            unknown++;
        } else {
            refused.put(command, failure);
        }
    }

    void judge() {
        refused.forEach((command, failure) -> {
            Long index = committed.indexOf(command);
            if (index != null) {
                violations.add("a proposal was reported as definitely failed (" + failure + ") but became entry "
                        + index + " (CON-4)");
            }
        });
    }

    /** Proposals whose fate was reported as unknown. */
    long unknown() {
        return unknown;
    }
}
