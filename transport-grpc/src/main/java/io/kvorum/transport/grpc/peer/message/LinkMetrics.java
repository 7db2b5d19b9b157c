package io.kvorum.transport.grpc.peer.message;

import io.kvorum.spi.MemberId;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.Metrics.Counter;
import io.kvorum.spi.runtime.Metrics.Histogram;
import java.util.function.DoubleSupplier;

/** What is measured of the links to one other member, under etcd's names where etcd has one. */
final class LinkMetrics {
    private static final double[] ROUND_TRIPS = Metrics.doublingBuckets(0.0001, 16);

    final Counter bytes;
    final Counter failures;
    final Counter disconnected;
    final Counter droppedUrgent;
    final Counter droppedBulk;
    final Histogram roundTrip;
    private final Metrics metrics;
    private final String self;
    private final String to;

    LinkMetrics(Metrics metrics, String self, MemberId member) {
        this.metrics = metrics;
        this.self = self;
        this.to = member.toString();
        bytes = metrics.counter("etcd_network_peer_sent_bytes_total", "Bytes in the messages to a peer.", "To", to);
        failures = metrics.counter(
                "etcd_network_peer_sent_failures_total", "Messages to a peer that were dropped.", "To", to);
        disconnected = metrics.counter(
                "etcd_network_disconnected_peers_total",
                "Times that the connection to a peer was lost.",
                "Local",
                self,
                "Remote",
                to);
        droppedUrgent = dropped("urgent");
        droppedBulk = dropped("bulk");
        roundTrip = metrics.histogram(
                "etcd_network_peer_round_trip_time_seconds",
                "Time for a ping to reach a peer and return.",
                ROUND_TRIPS,
                "To",
                to);
    }

    private Counter dropped(String urgency) {
        return metrics.counter(
                "kvorum_peer_dropped_total",
                "Messages dropped because the peer was not connected or its queue was full.",
                "To",
                to,
                "urgency",
                urgency);
    }

    void gauges(DoubleSupplier active, DoubleSupplier queued) {
        metrics.gauge(
                "etcd_network_active_peers",
                "1 while the peer is connected, 0 otherwise.",
                active,
                "Local",
                self,
                "Remote",
                to);
        metrics.gauge("kvorum_peer_queue_bytes", "Bytes queued for a peer.", queued, "To", to);
    }
}
