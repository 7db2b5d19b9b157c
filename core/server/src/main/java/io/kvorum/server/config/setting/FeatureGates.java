package io.kvorum.server.config.setting;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Which features are switched on. Immutable. */
public final class FeatureGates {
    static final FeatureGates USUAL = new FeatureGates("", new EnumMap<>(FeatureGate.class));

    private final String text;
    private final Map<FeatureGate, Boolean> given;

    private FeatureGates(String text, Map<FeatureGate, Boolean> given) {
        this.text = text;
        this.given = given;
    }

    /**
     * Reads {@code name=true} and {@code name=false}, with commas.
     *
     * @throws IllegalArgumentException in etcd's words
     */
    static FeatureGates parse(String text) {
        Map<FeatureGate, Boolean> given = new EnumMap<>(FeatureGate.class);
        for (String part : text.isBlank() ? new String[0] : text.split(",")) {
            String[] pair = part.strip().split("=", 2);
            String name = pair[0].strip();
            if (pair.length < 2) {
                throw new IllegalArgumentException("missing bool value for " + name);
            }
            FeatureGate gate = FeatureGate.find(name)
                    .orElseThrow(() -> new IllegalArgumentException("unrecognized feature gate: " + name));
            given.put(gate, parseBoolean(name, pair[1].strip()));
        }
        FeatureGates gates = new FeatureGates(text, given);
        if (gates.isOpen(FeatureGate.LEASE_CHECKPOINT_PERSIST) && !gates.isOpen(FeatureGate.LEASE_CHECKPOINT)) {
            throw new IllegalArgumentException(
                    "enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint");
        }
        return gates;
    }

    private static boolean parseBoolean(String gate, String text) {
        return switch (text) {
            case "true", "1", "t", "T", "TRUE", "True" -> true;
            case "false", "0", "f", "F", "FALSE", "False" -> false;
            default -> throw new IllegalArgumentException("invalid value of " + gate + "=" + text);
        };
    }

    /** What was said of a feature itself wins over what was said of its stage. */
    public boolean isOpen(FeatureGate gate) {
        FeatureGate ofStage = gate.stage() == FeatureGate.Stage.ALPHA ? FeatureGate.ALL_ALPHA : FeatureGate.ALL_BETA;
        Boolean said = given.getOrDefault(gate, given.get(ofStage));
        return said == null ? gate.isUsuallyOpen() : said;
    }

    /** Those that somebody switched to what they usually are not. */
    public List<FeatureGate> changed() {
        return Arrays.stream(FeatureGate.values())
                .filter(gate -> isOpen(gate) != gate.isUsuallyOpen())
                .toList();
    }

    /** As it was given. */
    @Override
    public String toString() {
        return text;
    }
}
