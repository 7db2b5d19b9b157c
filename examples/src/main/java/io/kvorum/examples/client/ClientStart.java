package io.kvorum.examples.client;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.Watcher;

/** A put, a get and a watch at a cluster of three. */
public final class ClientStart {
    private ClientStart() {}

    public static void main(String[] arguments) {
        // region page
        try (EtcdClient client =
                EtcdClient.of("http://10.0.0.1:2379", "http://10.0.0.2:2379", "http://10.0.0.3:2379")) {
            client.put("colour", "blue");
            client.get("colour").ifPresent(System.out::println);

            WatchCreateRequest colour = WatchCreateRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("colour"))
                    .build();
            try (Watcher watcher = client.watch(colour)) {
                client.put("colour", "red");
                System.out.println(
                        watcher.next().getEvents(0).getKv().getValue().toStringUtf8());
            }
        }
        // endregion
    }
}
