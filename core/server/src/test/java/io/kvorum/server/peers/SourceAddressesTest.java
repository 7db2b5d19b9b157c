package io.kvorum.server.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which address connections to members come from, with the gate SetMemberLocalAddr. */
final class SourceAddressesTest {
    private static String towards(String remote, String... advertised) throws UnknownHostException {
        return SourceAddresses.of(List.of(advertised))
                .towards(InetAddress.getByName(remote))
                .map(InetAddress::getHostAddress)
                .orElse("any");
    }

    /** The choices of etcd 3.7. */
    @ParameterizedTest
    @CsvSource({
        "http://localhost:2380, any",
        "https://0.0.0.0:2380, any",
        "https://[::]:2380, any",
        "https://127.0.0.1:2380, any",
        "https://[::1]:2380, any",
        "https://192.168.100.110:2380, 192.168.100.110",
        "https://123-host-3.corp.internal:2380, any",
        "https://123-host-3.corp.internal:2380 https://192.168.100.110:2380, 192.168.100.110",
        "https://192.168.100.110:2380 https://[2001:db8::7334]:2380, 192.168.100.110",
        "https://10.0.0.1:2380 https://192.168.100.110:2380, 10.0.0.1",
        "https://127.0.0.1:2380 https://192.168.100.110:2380, 192.168.100.110",
        "https://[2001:db8::7334]:2380, 2001:db8:0:0:0:0:0:7334"
    })
    void c25_theFirstAddressThatOthersCanReachIsTaken(String advertised, String source) throws UnknownHostException {
        assertThat(towards("192.168.100.111", advertised.split(" "))).isEqualTo(source);
    }

    @Test
    void c25_aMemberWithBothVersionsOfIpAnswersEachWithItsOwn() throws UnknownHostException {
        String[] both = {"https://10.0.0.1:2380", "https://[2001:db8::1]:2380"};
        assertThat(towards("2001:db8::2", both)).isEqualTo("2001:db8:0:0:0:0:0:1");
        assertThat(towards("10.0.0.2", both)).isEqualTo("10.0.0.1");
    }

    @Test
    void c25_membersOfOneMachineMayHaveLoopbackAddressesOfTheirOwn() throws UnknownHostException {
        assertThat(towards("127.0.0.3", "https://127.0.0.2:2380")).isEqualTo("127.0.0.2");
        assertThat(towards("10.0.0.2", "https://127.0.0.2:2380")).isEqualTo("any");
        assertThat(towards("127.0.0.3", "https://127.0.0.2:2380", "https://10.0.0.1:2380"))
                .isEqualTo("10.0.0.1");
    }
}
