package io.kvorum.server.config.source;

import io.kvorum.server.config.setting.ClusterSettings;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.server.config.setting.NameRule;
import io.kvorum.server.config.setting.SettingCatalog;
import io.kvorum.server.config.setting.TransportSecurity;
import io.kvorum.server.config.setting.TuningSettings;
import io.kvorum.spi.config.ConfigKey;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Applies the {@link NameRule} of each given name that is no setting, and removes that name.
 *
 * @param given the values of all sources, merged
 */
public record FormerNames(Map<String, Given> given, boolean hasConfigFile, Findings findings) {
    private static final String GATES = TuningSettings.FEATURE_GATES.name();
    private static final String CONFIG_FILE = "config-file";

    public void apply(SettingCatalog catalog) {
        for (Given former : List.copyOf(given.values())) {
            NameRule rule = NameRule.of(former.name(), catalog);
            if (rule.isOfSetting()) {
                continue;
            }
            given.remove(former.name());
            switch (rule.action()) {
                case GATE -> setGate(former, rule.target());
                case REPLACED -> replace(former, rule.target());
                case FIRST_START -> checkFirstStart(former);
                default -> ignore(former);
            }
        }
    }

    /** A gate that is set under its own name wins. */
    private void setGate(Given former, String gate) {
        given.merge(
                GATES,
                new Given(GATES, gate + "=" + former.text(), former.origin()),
                (gates, added) -> gates.withText(added.text() + "," + gates.text()));
    }

    private void replace(Given former, String setting) {
        boolean replaced =
                setting.equals(CONFIG_FILE) ? hasConfigFile : !text(setting).isEmpty();
        if (replaced || former.text().isEmpty() || (former.origin().isVariable() && !couldMean(former, setting))) {
            ignore(former);
        } else {
            findings.refuse(place(former) + " is not supported; use --" + setting + " instead, or remove it");
        }
    }

    /** Scripts use these variables too: for a file of further variables, and for the CA bundle of a client. */
    private boolean couldMean(Given variable, String setting) {
        if (setting.equals(CONFIG_FILE)) {
            return variable.text().matches("(?i).*\\.(ya?ml|json)");
        }
        Stream<ConfigKey<?>> listeners =
                setting.equals(TransportSecurity.PEERS.authorities().name())
                        ? Stream.of(MemberSettings.LISTEN_PEER_URLS)
                        : Stream.of(MemberSettings.LISTEN_CLIENT_URLS, MemberSettings.LISTEN_CLIENT_HTTP_URLS);
        return listeners.anyMatch(key -> text(key.name()).matches("(?is).*(https|unixs):.*"));
    }

    /** Without data, the process would found a cluster of its own, and serve that instead of the intended one. */
    private void checkFirstStart(Given former) {
        if (former.name().equals("proxy") && former.text().strip().matches("on|readonly")) {
            findings.refuseFounding(place(former)
                    + " asks for etcd's proxy mode, which is not supported; connect clients to the members");
        } else if (former.name().equals("discovery") && !former.text().isEmpty() && !listsMembers()) {
            findings.refuseFounding(place(former) + " asks for etcd's v2 discovery, which is not supported;"
                    + " use --initial-cluster, --discovery-srv or --discovery-endpoints instead");
        }
        ignore(former);
    }

    private boolean listsMembers() {
        return Stream.of(
                        ClusterSettings.INITIAL_CLUSTER,
                        ClusterSettings.DISCOVERY_SRV,
                        ClusterSettings.DISCOVERY_ENDPOINTS)
                .anyMatch(key -> !text(key.name()).isEmpty());
    }

    private void ignore(Given former) {
        findings.warn(place(former) + " is no longer supported and is ignored");
    }

    private String text(String setting) {
        Given value = given.get(setting);
        return value == null ? "" : value.text();
    }

    private static String place(Given former) {
        Origin origin = former.origin();
        return origin.isFile()
                ? origin.place() + ": line " + former.line() + ": " + Secrets.word(former.name())
                : Secrets.word(origin.place());
    }
}
