package io.kvorum.benchmarks.load;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Generates values that compress like the pods that kube-apiserver stores. They are not valid pods.
 *
 * <p>A value mixes what real pods consist of: the field names of {@code managedFields}, which all pods share; names that
 * occur in both {@code managedFields} and the spec; and digests, which are unique. Values have only field names and a
 * vocabulary in common, so a store gains no more from compressing them together than it does with real pods.
 */
public final class PodValues {
    /** The size of a typical pod with a sidecar, {@code managedFields} and a status. */
    public static final int DEFAULT_BYTES = 12_000;

    private static final int CHANGED_FIELDS = 3;

    /** About the length of a timestamp or an IP address. */
    private static final int CHANGED_FIELD_BYTES = 16;

    private static final byte[] MAGIC = "k8s\0\n\t\n\2v1\22\3Pod".getBytes(US_ASCII);
    private static final byte[] HEX = "0123456789abcdef".getBytes(US_ASCII);
    private static final byte[][] WORDS = table("%s_", """
            DATABASE REDIS KAFKA OTEL EXPORTER ENDPOINT SERVICE HOST PORT TIMEOUT POOL SIZE LOG LEVEL FEATURE REGION
            BUCKET AUTH ISSUER CLIENT CACHE RETRY QUEUE TOPIC TRACING SAMPLE RATE MAX MIN CONNECTIONS URL NAME CLUSTER
            PROXY METADATA WORKLOAD MESH TRUST DOMAIN""");
    private static final byte[][] FIELD_GROUPS = table("%s", """
            "f:image":{},"f:imagePullPolicy":{},"f:name":{},"f:args":{},
            "f:livenessProbe":{".":{},"f:failureThreshold":{},"f:httpGet":{".":{},"f:path":{},"f:port":{},"f:scheme":{}}},
            "f:readinessProbe":{".":{},"f:periodSeconds":{},"f:successThreshold":{},"f:timeoutSeconds":{}},
            "f:resources":{".":{},"f:limits":{".":{},"f:cpu":{},"f:memory":{}},"f:requests":{".":{},"f:cpu":{}}},
            "f:securityContext":{".":{},"f:allowPrivilegeEscalation":{},"f:capabilities":{".":{},"f:drop":{}}},
            "f:terminationMessagePath":{},"f:terminationMessagePolicy":{},
            "f:volumeMounts":{".":{},"k:{\\"mountPath\\":\\"/var/run/secrets\\"}":{".":{},"f:mountPath":{},"f:name":{}}},
            "f:conditions":{".":{},"f:lastProbeTime":{},"f:lastTransitionTime":{},"f:status":{},"f:type":{}},
            "f:dnsPolicy":{},"f:enableServiceLinks":{},"f:restartPolicy":{},"f:schedulerName":{},
            "f:containerStatuses":{},"f:hostIP":{},"f:phase":{},"f:podIP":{},"f:startTime":{},
            /dev/termination-log*IfNotPresent*ClusterFirst*default-scheduler*PreemptLowerPriority
            node.kubernetes.io/not-ready*Exists*NoExecute*node.kubernetes.io/unreachable""");
    private static final byte[][] DIGEST_LABELS =
            table("%s", "containerd:// registry.example.com/app@sha256: checksum/config= uid= pod-template-hash=");
    private static final byte[] NAME_FIELD = "\"k:{\\\"name\\\":\\\"".getBytes(US_ASCII);
    private static final byte[] VALUE_FIELD = "\\\"}\":{\".\":{},\"f:name\":{},\"f:value\":{}},".getBytes(US_ASCII);

    private final SplittableRandom random;
    private final byte[] target;
    private final int end;
    private int position;

    private PodValues(long seed, byte[] target, int offset, int length) {
        this.random = new SplittableRandom(seed);
        this.target = target;
        this.position = offset;
        this.end = offset + length;
    }

    /** Returns a value of exactly the given size. The same seed gives the same value. */
    public static byte[] of(long seed, int bytes) {
        byte[] value = new byte[bytes];
        new PodValues(seed, value, 0, bytes).generate();
        return value;
    }

    /**
     * Returns a changed copy of a value. All versions with the same seed differ in the same few short fields,
     * because a real update changes only a condition, a timestamp or an address.
     */
    public static byte[] version(byte[] original, long seed, long version) {
        byte[] value = original.clone();
        SplittableRandom offsets = new SplittableRandom(seed);
        SplittableRandom contents = new SplittableRandom(Workload.mix(seed) + version);
        int length = Math.min(CHANGED_FIELD_BYTES, value.length);
        for (int field = 0; field < CHANGED_FIELDS; field++) {
            new PodValues(contents.nextLong(), value, offsets.nextInt(value.length - length + 1), length)
                    .appendHex(length);
        }
        return value;
    }

    private void generate() {
        append(MAGIC);
        while (position < end) {
            int kind = random.nextInt(10);
            if (kind < 3) {
                environmentVariable();
            } else if (kind < 6) {
                appendOneOf(FIELD_GROUPS);
            } else {
                appendOneOf(DIGEST_LABELS);
                appendHex(64);
            }
        }
    }

    private void environmentVariable() {
        append(NAME_FIELD);
        int name = position;
        for (int word = 0; word < 3; word++) {
            appendOneOf(WORDS);
        }
        int nameLength = position - name;
        append(VALUE_FIELD);
        append(target, name, nameLength);
        appendHex(random.nextInt(2, 56));
    }

    private void appendHex(int digits) {
        long bits = 0;
        for (int i = 0; i < digits && position < end; i++) {
            bits = i % 16 == 0 ? random.nextLong() : bits >>> 4;
            target[position++] = HEX[(int) bits & 15];
        }
    }

    private void appendOneOf(byte[][] choices) {
        append(choices[random.nextInt(choices.length)]);
    }

    private void append(byte[] bytes) {
        append(bytes, 0, bytes.length);
    }

    private void append(byte[] bytes, int offset, int length) {
        int fitting = Math.min(length, end - position);
        System.arraycopy(bytes, offset, target, position, fitting);
        position += fitting;
    }

    private static byte[][] table(String format, String entries) {
        return Stream.of(entries.split("\\s+"))
                .map(entry -> format.formatted(entry).getBytes(US_ASCII))
                .toArray(byte[][]::new);
    }
}
