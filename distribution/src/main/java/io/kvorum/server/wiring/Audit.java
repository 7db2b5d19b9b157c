package io.kvorum.server.wiring;

import io.kvorum.engine.Engine;
import io.kvorum.server.audit.AuditLog;
import io.kvorum.server.audit.AuditedRpcs;
import io.kvorum.server.clients.ServiceInterceptor;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.setting.LogSettings;
import io.kvorum.server.runtime.OpenResources;
import io.kvorum.spi.runtime.NodeRuntime;
import java.nio.file.Path;
import java.util.Optional;

/** Writes down who changes what, where that is wanted. */
record Audit(NodeRuntime runtime, Optional<AuditLog> log) {
    /** @throws io.kvorum.spi.ComponentException if its file cannot be written */
    static Audit open(Configuration configuration, NodeRuntime runtime, OpenResources resources) {
        return new Audit(
                runtime,
                Optional.of(configuration.get(LogSettings.AUDIT_LOG))
                        .filter(file -> !file.isEmpty())
                        .map(file -> resources.opened("audit log", AuditLog.open(Path.of(file), runtime))));
    }

    /** Empty if there is no audit log. */
    Optional<ServiceInterceptor> interceptor(Engine engine) {
        return log.map(open -> new AuditedRpcs(open, runtime.clock(), engine::userOf));
    }
}
