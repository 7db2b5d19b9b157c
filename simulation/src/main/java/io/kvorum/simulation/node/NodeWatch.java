package io.kvorum.simulation.node;

import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.export.Exporter;
import io.kvorum.spi.export.ExporterContext;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.wal.WalOpener;
import java.util.Map;

/** Stands at the seams of a node and sees what passes; may put decorators there. */
public interface NodeWatch {
    /** Sees nothing. */
    NodeWatch NONE = new NodeWatch() {};

    default WalOpener watch(MemberId member, WalOpener wal) {
        return wal;
    }

    default StorageBackend watch(MemberId member, StorageBackend storage) {
        return storage;
    }

    /** The transport as the consensus uses it; the engine's own channels bypass the result. */
    default PeerTransport watch(MemberId member, PeerTransport peers) {
        return peers;
    }

    default Consensus watch(MemberId member, Consensus consensus) {
        return consensus;
    }

    /** Creates the exporters of one life, by name. */
    default Map<String, Exporter> exporters(ExporterContext context) {
        return Map.of();
    }

    /** A life of the node has ended by itself, or could not begin. */
    default void halted(MemberId member, String reason, Throwable cause) {}
}
