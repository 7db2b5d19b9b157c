package io.kvorum.examples.dns;

import java.util.List;

final class DnsTcpContractTest extends DnsUdpContractTest {
    @Override
    protected String urlUnderTest(List<String> boundUrls) {
        return boundUrls.get(1);
    }

    @Override
    protected boolean hasConnections() {
        return true;
    }
}
