package io.kvorum.transport.grpc.peer.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReverseRulesTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            plain text                                   | true  | false | true  | http  | true  | true
            mutual TLS                                   | false | true  | true  | https | true  | true
            certificates that no side verifies           | false | false | false | https | true  | true
            no client certificates                       | false | false | true  | https | true  | false
            only client certificates are verified        | false | true  | false | https | false | true
            the peer has changed to TLS, this member not | true  | false | true  | https | true  | false
            this member has changed to TLS, the peer not | false | true  | true  | http  | false | true
            """)
    void aConnectionIsReversedOnlyIfThatWeakensNoCheck(
            String name,
            boolean listensPlain,
            boolean listenerVerifies,
            boolean dialerVerifies,
            String peerScheme,
            boolean accepts,
            boolean sends) {
        ReverseRules rules = new ReverseRules(listensPlain, listenerVerifies, dialerVerifies);
        PeerAddress peer = PeerAddress.of(peerScheme + "://10.0.0.2:2380");

        assertThat(rules.mayAcceptFrom(peer)).as(name).isEqualTo(accepts);
        assertThat(rules.maySendTo(List.of(peer))).as(name).isEqualTo(sends);
    }
}
