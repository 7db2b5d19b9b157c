package io.kvorum.server.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.jul.LevelChangePropagator;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;

/** Sets the levels of a server's loggers. {@code --log-level} applies to all code except the JDK and the libraries that Kvorum ships. */
final class LogLevels {
    /** The JDK, and the libraries of the server and its optional plug-ins. Their messages below WARN are many, and can contain secrets. */
    static final List<String> LIBRARIES = List.of("""
        java javax jdk sun com.sun org.jcp
        ch.qos.logback com.github.benmanes.caffeine com.google.common com.google.inject com.google.protobuf io.grpc io.netty
        io.opentelemetry io.perfmark net.openhft org.apache.ratis org.bouncycastle org.jline org.mapdb org.postgresql org.slf4j
        org.yaml.snakeyaml software.amazon.awssdk""".split("\\s+"));

    /** These warn about routine events. */
    private static final List<String> ERRORS_ONLY = List.of(
            // A client left before its connection was set up.
            "io.netty.bootstrap.ServerBootstrap",
            // A call was cancelled while its response was being sent.
            "io.grpc.netty.NettyServerHandler",
            // A message was malformed, which its client is told.
            "io.grpc.netty.NettyServerStream",
            // A member's name does not resolve, which PeerLink reports once.
            "io.grpc.internal.ManagedChannelImpl");

    private LogLevels() {}

    /** @param overrides the levels of single loggers, by name */
    static void set(LoggerContext context, String level, Map<String, String> overrides) {
        // etcd's severities above error end its process; here they only choose what is shown.
        Level general = Level.toLevel(level, Level.ERROR);
        context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(general);
        LIBRARIES.forEach(
                name -> context.getLogger(name).setLevel(general.isGreaterOrEqual(Level.WARN) ? general : Level.WARN));
        ERRORS_ONLY.forEach(name -> context.getLogger(name).setLevel(Level.ERROR));
        overrides.forEach((name, own) -> context.getLogger(name).setLevel(Level.toLevel(own)));
        // java.util.logging, which System.Logger uses too, checks its own levels before it passes a record on.
        LevelChangePropagator platform = new LevelChangePropagator();
        platform.setContext(context);
        platform.start();
        context.addListener(platform);
    }
}
