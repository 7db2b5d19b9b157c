package io.kvorum.examples.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kvorum.junit.KvorumCluster;
import io.kvorum.junit.KvorumTest;
import java.net.URI;
import org.junit.jupiter.api.Test;

// region page
@KvorumTest
class FirstTest {
    @Test
    void findsWhatIsStored(URI endpoint, KvorumCluster etcd) {
        System.out.println("any client of etcd connects to " + endpoint);
        etcd.put("colour", "blue");
        assertEquals("blue", etcd.get("colour").orElseThrow());
    }
}
// endregion
