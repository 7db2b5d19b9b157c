package io.kvorum.benchmarks.interfaces;

import io.kvorum.benchmarks.server.ServerCommand;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/**
 * An installation of Kvorum or etcd.
 *
 * @param server starts one member
 * @param ctl {@code kvorumctl} or {@code etcdctl}
 * @param utl {@code kvorumutl} or {@code etcdutl}
 */
public record Product(ServerCommand server, Path ctl, Path utl) {
    public Product withServer(UnaryOperator<ServerCommand> change) {
        return new Product(change.apply(server), ctl, utl);
    }
}
