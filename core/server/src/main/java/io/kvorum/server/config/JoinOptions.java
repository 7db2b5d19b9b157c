package io.kvorum.server.config;

import io.kvorum.engine.config.JoinPolicy;
import io.kvorum.engine.config.JoinSecret;
import io.kvorum.host.FileText;
import io.kvorum.server.config.Configuration.ChosenParts;
import io.kvorum.server.config.setting.ClusterSettings;
import io.kvorum.server.config.setting.JoinSettings;
import io.kvorum.server.config.source.Findings;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.ConsensusFactory;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Validates and interprets the {@link JoinSettings}. */
public record JoinOptions(Config values, ChosenParts parts) {

    /** A short secret is unsafe, because an eavesdropper can test guesses against a signature made with it. */
    private static final int SECRET_LENGTH_MIN = 16;

    private static final int SECRET_FILE_BYTES_MAX = 4096;

    public static JoinOptions of(Configuration configuration) {
        return new JoinOptions(configuration.values(), configuration.parts());
    }

    public boolean autoRejoin() {
        return values.get(JoinSettings.AUTO_REJOIN) && consensus().supportsAutomaticJoin();
    }

    /** Empty without {@code --join}. */
    public List<String> joinUrls() {
        return consensus().supportsAutomaticJoin()
                ? values.get(JoinSettings.JOIN).urls()
                : List.of();
    }

    /** Whether a member without data consults the other processes before it starts. */
    public boolean isEnabled() {
        return autoRejoin() || !joinUrls().isEmpty();
    }

    /** Reads the secret's file and the CA bundles. */
    public JoinPolicy policy() {
        return new JoinPolicy(
                autoRejoin(),
                secret(),
                new PeerTrustRule(values).decide(),
                values.get(JoinSettings.PROMOTION_DELAY),
                values.get(JoinSettings.REJOIN_BACKOFF));
    }

    void check(Findings findings) {
        try {
            secret();
        } catch (ComponentException invalid) {
            findings.refuse(String.valueOf(invalid.getMessage()));
        }
        boolean joins = !values.get(JoinSettings.JOIN).isEmpty();
        if (!joins && !values.get(JoinSettings.AUTO_REJOIN)) {
            return;
        }
        String selected = "--consensus=" + parts.consensus().name();
        if (consensus().allowsSecondLife() && !consensus().supportsAutomaticJoin()) {
            findings.warn("--auto-rejoin and --join have no effect: members with " + selected + " do not need them");
        } else if (!consensus().supportsAutomaticJoin()) {
            findings.refuse(selected + " does not support --auto-rejoin and --join; remove them, and add or replace"
                    + " members with \"kvorumctl member\"");
        } else if (!values.get(ClusterSettings.DISCOVERY_ENDPOINTS).isEmpty()) {
            findings.refuse("--auto-rejoin and --join cannot be combined with --discovery-endpoints; use"
                    + " --initial-cluster or --discovery-srv");
        } else if (joins && parts.peerTransport().isEmpty()) {
            findings.refuse("--join needs a peer transport; select one with --peer-transport");
        }
    }

    private ConsensusFactory consensus() {
        return parts.consensus().factory(ConsensusFactory.class);
    }

    private Optional<JoinSecret> secret() {
        String text = values.get(JoinSettings.JOIN_SECRET);
        String file = values.get(JoinSettings.JOIN_SECRET_FILE);
        if (text.isEmpty() && file.isEmpty()) {
            return Optional.empty();
        }
        if (!text.isEmpty() && !file.isEmpty()) {
            throw new ComponentException("--join-secret and --join-secret-file are both set; remove one of them");
        }
        String secret = (file.isEmpty() ? text : read(file)).strip();
        if (secret.length() < SECRET_LENGTH_MIN) {
            throw new ComponentException("the secret in --join-secret" + (file.isEmpty() ? "" : "-file")
                    + " is shorter than " + SECRET_LENGTH_MIN + " characters; use a longer, random one");
        }
        return Optional.of(new JoinSecret(secret));
    }

    private static String read(String file) {
        try {
            return FileText.read(Path.of(file), SECRET_FILE_BYTES_MAX);
        } catch (IOException | IllegalArgumentException failure) {
            throw new ComponentException("cannot read --join-secret-file=" + file + ": " + reason(failure), failure);
        }
    }

    private static String reason(Exception failure) {
        if (failure instanceof NoSuchFileException) {
            return "the file does not exist";
        }
        return failure instanceof AccessDeniedException ? "permission denied" : String.valueOf(failure.getMessage());
    }
}
