package io.kvorum.e2e.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/**
 * Edits a realistic bug into the sources of the TCP or the Redis example, and runs one test of its contract class. The failure must quote the
 * expected rule, or no rule if that is empty. {@code -Dkvorum.planted=TEXT} selects the bugs whose names contain the text.
 */
@Tag("deep")
final class PlantedTransportBugsTest {
    private static final Path EXAMPLES = Path.of("../examples/src");
    private static final Pattern BLAME = Pattern.compile("([A-Z]+-\\d+) does not hold");
    private static final Example TCP = new Example("tcp", "(?!package-info).*", "TcpContractTest");
    private static final Example REDIS =
            new Example("redis", "(Redis(Plugin|Handler|Client|ContractTest)|Resp).java", "RedisContractTest");

    @TempDir
    Path directory;

    private record Example(String folder, String files, String contract) {}

    @TestFactory
    Stream<DynamicTest> framing() {
        return Stream.of(
                peer(
                        "reads a frame with one call",
                        "SplitAndJoined",
                        "PEER-2|PEER-6|",
                        "byte[] frame = in.readNBytes(length);",
                        "byte[] frame = new byte[length]; if (length > 4096) in.readFully(frame); else in.read(frame);"),
                peer(
                        "reads a length with one call",
                        "SplitAndJoined",
                        "PEER-2|PEER-6|",
                        "int length = in.readInt();",
                        "byte[] four = new byte[4]; if (in.read(four) < 0) throw new EOFException(); int length = java.nio.ByteBuffer.wrap(four).getInt();"),
                peer(
                        "delivers a truncated frame",
                        "CutAnywhere",
                        "PEER-2|PEER-5|PEER-6|",
                        "frame.length < length",
                        "false"),
                peer(
                        "reuses the buffer of a message",
                        "MembersRestart",
                        "PEER-15",
                        "Bytes message = connection.read();",
                        "Bytes message = connection.read(); if (message.length() < 512) { message.copyTo(connection.reused, 0); message = Bytes.wrap(connection.reused, 0, message.length()); }",
                        "private final Socket socket;",
                        "private final Socket socket; final byte[] reused = new byte[512];"),
                peer(
                        "does not return the room of messages that it drops",
                        "StopsReading",
                        "PEER-22",
                        "freeBytes.release(stale.bytes);",
                        ""),
                peer(
                        "completes handshakes on the thread that accepts",
                        "httpsIs",
                        "PEER-24",
                        "Runnable serve = () -> {",
                        "Socket secured = secure(socket, address, identity, false); if (secured instanceof SSLSocket tls) tls.startHandshake(); Runnable serve = () -> {",
                        "connection.use(secure(socket, address, identity, false));",
                        "connection.use(secured);"),
                peer("takes an empty message for the end", "anEmptyAnd", "PEER-18", "length < 0 ||", "length <= 0 ||"),
                peer(
                        "limits a message to 1 MiB",
                        "anEmptyAnd",
                        "PEER-18",
                        "length > FRAME_BYTES_MAX",
                        "length > 1 << 20"),
                peer(
                        "writes the newest message first",
                        "MembersRestart",
                        "PEER-3",
                        "new LinkedBlockingQueue<>(MESSAGES_MAX)",
                        "new java.util.concurrent.LinkedBlockingDeque<>(MESSAGES_MAX) { public boolean offer(Message m) { return offerFirst(m); } }"),
                peer(
                        "delivers each message on another thread",
                        "MembersRestart",
                        "PEER-3|PEER-9",
                        "synchronized (lock) { receivers.apply(channel).onMessage(hello.senderId(), message); }",
                        "sockets.execute(() -> receivers.apply(channel).onMessage(hello.senderId(), message));"));
    }

    @TestFactory
    Stream<DynamicTest> breaks() {
        return Stream.of(
                peer(
                        "never reconnects",
                        "CutAnywhere",
                        "PEER-22",
                        "state = new PeerState(0, 0); for",
                        "if (state.connected()) close(); state = new PeerState(0, 0); for"),
                peer(
                        "gives up after ten attempts",
                        "MembersRestart",
                        "PEER-22",
                        "while (!closed.await(",
                        "while (++failures <= 10 && !closed.await(",
                        "long since =",
                        "failures = 0; long since =",
                        "private final Clock clock; private final Metrics.Counter dropped;",
                        "private final Clock clock; private final Metrics.Counter dropped; int failures;"),
                peer(
                        "stays connected in peerState",
                        "MembersRestart",
                        "PEER-22",
                        "state = new PeerState(0, 0); for",
                        "for"),
                peer(
                        "keeps the first address",
                        "MembersRestart",
                        "PEER-7",
                        "synchronized List<String> urls(MemberId id) {",
                        "Map<MemberId, List<String>> first = new HashMap<>(); synchronized List<String> urls(MemberId id) { return now(id).isEmpty() ? now(id) : first.computeIfAbsent(id, this::now); } List<String> now(MemberId id) {"),
                peer(
                        "reports a sent call as unreachable",
                        "CutAnywhere",
                        "PEER-6",
                        "Outcome.UNKNOWN, to + \": \"",
                        "Outcome.UNREACHABLE, to + \": \""),
                peer(
                        "repeats a call after a break",
                        "CutAnywhere",
                        "PEER-14",
                        "result.completeExceptionally(new PeerCallException(Outcome.UNKNOWN, to + \": \" + broken));",
                        "if (!result.isDone()) exchange(to, kind, channel, exchange).whenComplete((value, again) -> { if (again == null) result.complete(value); else result.completeExceptionally(again); });"),
                peer(
                        "forgets a snapshot after a break",
                        "CutAnywhere",
                        "PEER-5",
                        "result.completeExceptionally(new PeerCallException(Outcome.UNKNOWN, to + \": \" + broken));",
                        ""),
                peer(
                        "passes on an IOException",
                        "CutAnywhere",
                        "PEER-13",
                        "new PeerCallException(Outcome.UNKNOWN, to + \": \" + broken)",
                        "broken"),
                peer(
                        "seals a snapshot at the end of its connection",
                        "CutAnywhere",
                        "PEER-5",
                        "sink.write(chunk.toByteBuffer()); }",
                        "sink.write(chunk.toByteBuffer()); } } catch (IOException end) {}",
                        "for (Bytes chunk =",
                        "try { for (Bytes chunk ="),
                peer(
                        "reports an unconfirmed snapshot as sent",
                        "aSnapshotResumes",
                        "PEER-5|PEER-27",
                        "writeAndConfirm(connection, Bytes.EMPTY);",
                        "connection.write(List.of(Bytes.EMPTY)); connection.out.flush();"),
                peer(
                        "leaks a thread at each restart",
                        "MembersRestart",
                        "PEER-26",
                        "this.context = context; this.timers",
                        "new java.util.Timer(true).schedule(new java.util.TimerTask() { public void run() {} }, 60_000); this.context = context; this.timers"),
                peer(
                        "leaves accepted connections open",
                        "closeEndsAll",
                        "PEER-14",
                        "Socket socket = listener.accept(); Connection connection = track(new Connection(this, socket));",
                        "Socket socket = listener.accept(); Connection connection = new Connection(this, socket);",
                        "awaitTermination(30,",
                        "awaitTermination(1,",
                        "return threads.isShutdown() ? () -> {} :",
                        "return threads.isShutdown() || true ? () -> {} :"));
    }

    @TestFactory
    Stream<DynamicTest> stalls() {
        return Stream.of(
                peer(
                        "blocks while its queue is full",
                        "StopsReading",
                        "PEER-1",
                        "if (!freeBytes.tryAcquire(message.bytes)) { dropped.increment(); } else if (!queue.offer(message)) { freeBytes.release(message.bytes); dropped.increment(); }",
                        "try { queue.put(message); } catch (InterruptedException stop) { throw new IllegalStateException(stop); }"),
                peer(
                        "has an unbounded queue",
                        "StopsReading",
                        "PEER-13",
                        "<>(MESSAGES_MAX)",
                        "<>()",
                        "new Semaphore(Connection.FRAME_BYTES_MAX)",
                        "new Semaphore(Integer.MAX_VALUE)"),
                peer(
                        "has one connection for both urgencies",
                        "StopsReading",
                        "PEER-23",
                        "link(to, urgency).ifPresent",
                        "link(to, Urgency.BULK).ifPresent"),
                peer(
                        "connects on the caller's thread",
                        "StopsReading",
                        "PEER-12",
                        "CompletableFuture<T> result = new CompletableFuture<>();",
                        "try { peers.connect(to, kind, channel).close(); } catch (PeerCallException later) {} CompletableFuture<T> result = new CompletableFuture<>();"),
                peer(
                        "starts a call's timeout after the handshake",
                        "StopsReading",
                        "PEER-6",
                        "sockets.schedule(timeout, () -> response",
                        "sockets.schedule(Duration.ofHours(1), () -> response"),
                peer(
                        "has a fixed handshake timeout",
                        "aHandshakeMayTake",
                        "PEER-11",
                        "context.electionTimeout().multipliedBy(5)",
                        "Duration.ofSeconds(2)"),
                peer(
                        "never notices a silent connection",
                        "aSilentConnection",
                        "PEER-25",
                        "connection.closeAfter(sockets.timeout().plusNanos(PING_NANOSECONDS));",
                        "connection.closeAfter(java.time.Duration.ofHours(1));"),
                peer(
                        "buffers a snapshot",
                        "aSlowSink",
                        "PEER-5",
                        "sink.write(chunk.toByteBuffer());",
                        "if (first) { Bytes part = chunk; sockets.execute(() -> sink.write(part.toByteBuffer())); } first = false;",
                        "SnapshotSink sink =",
                        "boolean first = true; SnapshotSink sink ="));
    }

    @TestFactory
    Stream<DynamicTest> security() {
        return Stream.of(
                peer("treats https like http", "httpsIs", "PEER-20", "!address.getScheme().equals(\"https\")", "true"),
                peer(
                        "only asks for a client certificate",
                        "httpsIs",
                        "PEER-20",
                        "setNeedClientAuth",
                        "setWantClientAuth"),
                peer(
                        "trusts any server",
                        "httpsIs",
                        "PEER-20",
                        "{credentials.trustManager()}",
                        "{client ? new javax.net.ssl.X509TrustManager() {"
                                + " public void checkClientTrusted(java.security.cert.X509Certificate[] chain, String type) {}"
                                + " public void checkServerTrusted(java.security.cert.X509Certificate[] chain, String type) {}"
                                + " public java.security.cert.X509Certificate[] getAcceptedIssuers() { return new java.security.cert.X509Certificate[0]; } } : credentials.trustManager()}"),
                peer(
                        "ignores the server's name",
                        "httpsIs",
                        "PEER-20",
                        "parameters.setEndpointIdentificationAlgorithm(\"HTTPS\");",
                        ""),
                peer(
                        "keeps its first certificate",
                        "httpsIs",
                        "PEER-20",
                        "Optional<TlsIdentity> identity = context.serverIdentity();",
                        "Optional<TlsIdentity> identity = context.serverIdentity().map(TlsIdentity::current).map(first -> () -> first);"),
                peer(
                        "checks a removal only in the handshake",
                        "aRemovedMember",
                        "PEER-4",
                        "peers.admit(hello) != Verdict.ACCEPTED",
                        "false"),
                peer("reports no refusal", "aRejectedHandshake", "PEER-19", "REPORTED.contains(verdict)", "false"),
                peer("connects from any address", "FromTheGivenAddress", "PEER-21", "local.isPresent()", "false"));
    }

    @TestFactory
    Stream<DynamicTest> clients() {
        return Stream.of(
                client(
                        "keeps the buffer of onBytes",
                        "SplitAndStalled",
                        "",
                        "public void onBytes(ByteBuffer input) {",
                        "public void onBytes(ByteBuffer input) { ByteBuffer kept = input.duplicate(); if (!Resp.read(input).isEmpty()) connection.execute(() -> handle(kept)); } private void handle(ByteBuffer input) {"),
                client(
                        "drops pipelined requests",
                        "pipelined",
                        "CLI-15",
                        "input.position(rest.position());",
                        "input.position(input.limit());"),
                client(
                        "responds to pipelined requests out of order",
                        "pipelined",
                        "CLI-15",
                        "connection.call(connection.service(Kv.class)::range, get, found -> { send(found.count() == 0 ? NIL : bulk(Rows.value(found.rows().get(0)))); });",
                        "connection.service(Kv.class).range(io.kvorum.api.RequestContext.background(Runnable::run), get, io.kvorum.api.Reply.of(found -> connection.execute(() -> send(bulk(Rows.value(found.rows().get(0))))), error -> {}));"),
                client(
                        "blocks the event loop in a put",
                        "putsThatWait",
                        "CLI-4",
                        "connection.call(kv::put, put.build(), done -> send(\"+OK\"));",
                        "var done = new java.util.concurrent.CompletableFuture<Object>(); kv.put(io.kvorum.api.RequestContext.background(Runnable::run), put.build(), io.kvorum.api.Reply.of(done::complete, done::complete));"
                                + " done.completeOnTimeout(0, 20, java.util.concurrent.TimeUnit.SECONDS).join(); send(\"+OK\");"),
                client(
                        "does not cancel a put",
                        "CancelsItsPut",
                        "CLI-2",
                        "connection.call(kv::put, put.build(), done -> send(\"+OK\"));",
                        "kv.put(io.kvorum.api.RequestContext.background(Runnable::run), put.build(), io.kvorum.api.Reply.of(done -> connection.execute(() -> send(\"+OK\")), error -> {}));"),
                client(
                        "consumes the start of an incomplete request",
                        "SplitAndStalled",
                        "CLI-14",
                        "input.duplicate()",
                        "input"),
                client(
                        "expects a value's line break in the same read",
                        "SplitAndStalled",
                        "CLI-14",
                        "require(rest.get() == '\\r' &&",
                        "require(rest.remaining() != 1 && rest.get() == '\\r' &&"),
                client(
                        "stores the part of a value that has arrived",
                        "SplitAndStalled",
                        "CLI-14",
                        "words.add(rest.slice(rest.position(), length));",
                        "if (words.size() == 2 && rest.remaining() < length) { words.add(rest.slice()); rest.position(rest.limit()); break; } words.add(rest.slice(rest.position(), length));"));
    }

    private DynamicTest peer(String bug, String test, String rules, String... edits) {
        return dynamicTest(bug, () -> assertFound(TCP, bug, test, rules, edits));
    }

    private DynamicTest client(String bug, String test, String rules, String... edits) {
        return dynamicTest(bug, () -> assertFound(REDIS, bug, test, rules, edits));
    }

    private void assertFound(Example example, String bug, String test, String rules, String... edits) throws Exception {
        if (!bug.contains(System.getProperty("kvorum.planted", ""))) {
            return;
        }
        Path classes = compile(example, edits);
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            Class<?> contract = loader.loadClass("planted." + example.contract);
            Method method = Stream.of(contract.getSuperclass().getDeclaredMethods())
                    .filter(each -> each.getName().matches("(required|optional)_.*" + test + ".*"))
                    .findFirst()
                    .orElseThrow();
            List<String> failures = EngineTestKit.engine("junit-jupiter")
                    .selectors(selectMethod(contract, method))
                    .execute()
                    .testEvents()
                    .failed()
                    .stream()
                    .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                            .getThrowable()
                            .orElseThrow()
                            .getMessage())
                    .toList();
            System.out.println("A transport that " + bug + ": " + failures);
            assertThat(failures).as("the failures of a transport that " + bug).hasSize(1);
            assertThat(BLAME.matcher(failures.get(0))
                            .results()
                            .map(found -> found.group(1))
                            .findFirst()
                            .orElse(""))
                    .as(failures.get(0))
                    .matches(rules);
        }
    }

    /** The edits are pairs of a text, in which a space matches any white space, and its replacement. */
    private Path compile(Example example, String... edits) throws Exception {
        Path target = Files.createTempDirectory(directory, "planted");
        List<String> arguments = new ArrayList<>(List.of(
                "-proc:none", "-nowarn", "-cp", System.getProperty("java.class.path"), "-d", target.toString()));
        List<String> unused = new ArrayList<>(List.of(edits));
        try (Stream<Path> files = Files.find(
                EXAMPLES,
                Integer.MAX_VALUE,
                (file, attributes) -> file.endsWith(example.folder + "/" + file.getFileName()))) {
            for (Path file : files.filter(each -> each.getFileName().toString().matches(example.files))
                    .toList()) {
                String source = Files.readString(file)
                        .replace("io.kvorum.examples." + example.folder, "planted")
                        .replaceAll("(?m)// .*$", "")
                        .replaceAll("\\s+", " ")
                        .replace("( ", "(")
                        .replace(
                                "TransportContract {",
                                "TransportContract { protected int patienceSeconds() { return 12; }");
                for (int i = 0; i < edits.length; i += 2) {
                    if (source.contains(edits[i])) {
                        unused.removeAll(List.of(edits[i], edits[i + 1]));
                        source = source.replace(edits[i], edits[i + 1]);
                    }
                }
                arguments.add(
                        Files.writeString(target.resolve(file.getFileName().toString()), source)
                                .toString());
            }
        }
        assertThat(unused).as("edits that no longer match the example").isEmpty();
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .as("the compiler's status")
                .isZero();
        return target;
    }
}
