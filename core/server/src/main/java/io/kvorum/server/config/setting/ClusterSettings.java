package io.kvorum.server.config.setting;

import static io.kvorum.server.config.setting.SettingGroup.CLUSTERING;

import io.kvorum.spi.config.ConfigKey;
import java.time.Duration;
import java.util.List;

/** Settings of the cluster and how a member finds it (section 2.2 of the contract). */
public final class ClusterSettings {
    public static final ConfigKey<UrlList> INITIAL_ADVERTISE_PEER_URLS = Keys.urls(
            "initial-advertise-peer-urls",
            UrlList.of("http://localhost:2380"),
            "Peer URLs at which the other members reach this member, comma-separated.");
    public static final ConfigKey<UrlList> ADVERTISE_CLIENT_URLS = Keys.urls(
            "advertise-client-urls",
            UrlList.of("http://localhost:2379"),
            "Client URLs at which clients reach this member, comma-separated. Required if --listen-client-urls is set"
                    + " by a flag or an environment variable.");
    public static final ConfigKey<String> INITIAL_CLUSTER = ConfigKey.text(
            "initial-cluster",
            "",
            "Members of the initial cluster, as comma-separated name=peer URL pairs. Empty means a"
                    + " single-member cluster.");
    public static final ConfigKey<String> INITIAL_CLUSTER_STATE = Keys.oneOf(
            "initial-cluster-state",
            List.of("new", "existing"),
            "unexpected clusterState \"%s\"",
            "Whether this member bootstraps a new cluster or joins an existing one.");
    public static final ConfigKey<String> INITIAL_CLUSTER_TOKEN = ConfigKey.text(
            "initial-cluster-token",
            "etcd-cluster",
            "Token from which member and cluster IDs are derived; use a different one for each cluster.");
    public static final ConfigKey<String> AUTO_COMPACTION_MODE =
            ConfigKey.text("auto-compaction-mode", "periodic", "Mode of automatic compaction: periodic or revision.");
    public static final ConfigKey<String> AUTO_COMPACTION_RETENTION = ConfigKey.text(
            "auto-compaction-retention",
            "0",
            "History that automatic compaction keeps: a duration or a number of hours in periodic mode, a"
                    + " number of revisions in revision mode; 0 disables it.");
    public static final ConfigKey<Boolean> AUTO_RECLAIM = ConfigKey.bool(
            "auto-reclaim",
            false,
            "Compacts the oldest history when the quota, the memory limit or the disk runs short, and disarms any"
                    + " member's NOSPACE alarm when there is room again.");
    public static final ConfigKey<Duration> AUTO_RECLAIM_RETENTION = ConfigKey.duration(
                    "auto-reclaim-retention", Duration.ofSeconds(30), "History that --auto-reclaim never removes.")
            .withCheck(time -> !time.isNegative(), "must not be negative");
    public static final ConfigKey<String> DISCOVERY_SRV = ConfigKey.text(
            "discovery-srv", "", "DNS domain whose SRV records list the members of the initial cluster.");
    public static final ConfigKey<String> DISCOVERY_SRV_NAME =
            ConfigKey.text("discovery-srv-name", "", "Suffix appended to the service name in the SRV lookup.");
    public static final ConfigKey<String> DISCOVERY_TOKEN =
            ConfigKey.text("discovery-token", "", "Token that identifies this cluster in the discovery service.");
    public static final ConfigKey<String> DISCOVERY_ENDPOINTS =
            ConfigKey.text("discovery-endpoints", "", "Client URLs of the discovery service, comma-separated.");
    public static final ConfigKey<Duration> DISCOVERY_REQUEST_TIMEOUT = Keys.seconds(
                    "discovery-request-timeout", 5, "Timeout for a request to the discovery service.")
            .withReplacement(time -> Keys.isNone(time) ? Duration.ofSeconds(5) : time, "the timeout must be positive");
    public static final ConfigKey<Duration> DISCOVERY_KEEPALIVE_TIME = Keys.seconds(
            "discovery-keepalive-time",
            2,
            "Interval between keepalive pings to the discovery service; 0 disables them.");
    public static final ConfigKey<Duration> DISCOVERY_KEEPALIVE_TIMEOUT = Keys.seconds(
            "discovery-keepalive-timeout",
            6,
            "Timeout for the discovery service's response to a keepalive ping; 0 means 20s.");
    public static final ConfigKey<Boolean> DISCOVERY_INSECURE_TRANSPORT = ConfigKey.bool(
            "discovery-insecure-transport",
            true,
            "Connects to the discovery service without TLS if its URL has no scheme and no certificate is set.");
    public static final ConfigKey<Boolean> DISCOVERY_INSECURE_SKIP_VERIFY = ConfigKey.bool(
            "discovery-insecure-skip-tls-verify", false, "Skips verification of the discovery service's certificate.");
    public static final ConfigKey<String> DISCOVERY_CERT =
            ConfigKey.text("discovery-cert", "", "Client certificate for the discovery service.");
    public static final ConfigKey<String> DISCOVERY_KEY =
            ConfigKey.text("discovery-key", "", "Private key for --discovery-cert.");
    public static final ConfigKey<String> DISCOVERY_CACERT =
            ConfigKey.text("discovery-cacert", "", "CA bundle for verifying the discovery service's certificate.");
    public static final ConfigKey<String> DISCOVERY_USER = ConfigKey.text(
                    "discovery-user",
                    "",
                    "User name for the discovery service; used only together with --discovery-password.")
            .withSecretValue(); // etcd documents it as name:password
    public static final ConfigKey<String> DISCOVERY_PASSWORD = ConfigKey.text(
                    "discovery-password", "", "Password for the discovery service.")
            .withSecretValue();

    public static final ConfigKey<Boolean> STRICT_RECONFIG_CHECK = ConfigKey.bool(
            "strict-reconfig-check", true, "Rejects membership changes that would put the quorum at risk.");

    /** Block of the file with what concerns the client of the discovery service (C5). */
    private static final String CLIENT = "discovery-config.client.";

    private ClusterSettings() {}

    static List<Setting> all() {
        return List.of(
                Setting.active(CLUSTERING, INITIAL_ADVERTISE_PEER_URLS),
                Setting.active(CLUSTERING, ADVERTISE_CLIENT_URLS),
                Setting.active(CLUSTERING, INITIAL_CLUSTER),
                Setting.active(CLUSTERING, INITIAL_CLUSTER_STATE),
                Setting.active(CLUSTERING, INITIAL_CLUSTER_TOKEN),
                Setting.active(CLUSTERING, DISCOVERY_SRV),
                Setting.active(CLUSTERING, DISCOVERY_SRV_NAME),
                Setting.active(CLUSTERING, DISCOVERY_TOKEN).inFileAs("discovery-config.token"),
                Setting.active(CLUSTERING, DISCOVERY_ENDPOINTS).inFileAs(CLIENT + "endpoints"),
                Setting.ignored(
                                CLUSTERING,
                                Keys.seconds(
                                        "discovery-dial-timeout",
                                        2,
                                        "Timeout for connecting to the discovery service."),
                                "--discovery-request-timeout includes the time to connect")
                        .inFileAs(CLIENT + "dial-timeout"),
                Setting.active(CLUSTERING, DISCOVERY_REQUEST_TIMEOUT).inFileAs(CLIENT + "request-timeout"),
                Setting.active(CLUSTERING, DISCOVERY_KEEPALIVE_TIME).inFileAs(CLIENT + "keepalive-time"),
                Setting.active(CLUSTERING, DISCOVERY_KEEPALIVE_TIMEOUT).inFileAs(CLIENT + "keepalive-timeout"),
                Setting.active(CLUSTERING, DISCOVERY_INSECURE_TRANSPORT).inFileAs(CLIENT + "secure.insecure-transport"),
                Setting.active(CLUSTERING, DISCOVERY_INSECURE_SKIP_VERIFY)
                        .inFileAs(CLIENT + "secure.insecure-skip-tls-verify"),
                Setting.active(CLUSTERING, DISCOVERY_CERT).inFileAs(CLIENT + "secure.cert"),
                Setting.active(CLUSTERING, DISCOVERY_KEY).inFileAs(CLIENT + "secure.key"),
                Setting.active(CLUSTERING, DISCOVERY_CACERT).inFileAs(CLIENT + "secure.cacert"),
                Setting.active(CLUSTERING, DISCOVERY_USER).inFileAs(CLIENT + "auth.username"),
                Setting.active(CLUSTERING, DISCOVERY_PASSWORD).inFileAs(CLIENT + "auth.password"),
                Setting.ignored(
                        CLUSTERING,
                        ConfigKey.text("discovery-fallback", "exit", "Action when discovery fails."),
                        "the member always exits"),
                Setting.active(CLUSTERING, STRICT_RECONFIG_CHECK),
                Setting.active(CLUSTERING, AUTO_COMPACTION_MODE),
                Setting.active(CLUSTERING, AUTO_COMPACTION_RETENTION),
                Setting.active(CLUSTERING, AUTO_RECLAIM),
                Setting.active(CLUSTERING, AUTO_RECLAIM_RETENTION),
                Setting.ignored(
                        CLUSTERING,
                        ConfigKey.text("v2-deprecation", "write-only", "Deprecation stage of etcd's v2 store."),
                        "etcd ignores it too"));
    }
}
