package io.kvorum.e2e.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.client.DnsDiscovery;
import io.kvorum.client.error.EtcdException;
import io.kvorum.e2e.fixtures.DnsServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(90)
class DnsDiscoveryTest {
    private final DnsServer dns = DnsServer.start();
    private final DnsDiscovery discovery = new DnsDiscovery(dns.address());

    @AfterEach
    void close() {
        dns.close();
    }

    @Test
    void membersComeInTheOrderOfTheirPriorityThoseWithTlsFirst() {
        dns.service("_etcd-client._tcp.example.com", 0, 0, 2379, "plain.example.com.")
                .service("_etcd-client-ssl._tcp.example.com", 20, 0, 2379, "second.example.com.")
                .service("_etcd-client-ssl._tcp.example.com", 10, 0, 12379, "first.example.com.")
                .service("_etcd-client-ssl-blue._tcp.example.com", 0, 0, 2379, "blue.example.com.");

        assertThat(discovery.endpoints("example.com", ""))
                .containsExactly(
                        "https://first.example.com:12379",
                        "https://second.example.com:2379",
                        "http://plain.example.com:2379");
        assertThat(discovery.endpoints("example.com", "blue")).containsExactly("https://blue.example.com:2379");
    }

    @Test
    void aDomainWithoutMembersIsNamed() {
        assertThatThrownBy(() -> discovery.endpoints("example.com", ""))
                .isInstanceOf(EtcdException.class)
                .hasMessageContaining("_etcd-client._tcp.example.com");
    }
}
