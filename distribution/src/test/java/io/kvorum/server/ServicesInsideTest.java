package io.kvorum.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A program may call the services of its server without a socket. */
@Tag("slow")
class ServicesInsideTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final RequestContext CALLER = RequestContext.background(Runnable::run);

    @Test
    void aProgramReadsWhatItWroteAndIsRefusedWhenTheServerHasStopped() throws Exception {
        Kv kv;
        try (Kvorum server = Kvorum.embedded().inMemory().port(0).start()) {
            kv = server.services().find(Kv.class).orElseThrow();
            CompletableFuture<RangeAnswer> read = new CompletableFuture<>();
            assertThat(put(kv).get(90, TimeUnit.SECONDS).header().revision()).isEqualTo(2);
            kv.range(
                    CALLER,
                    RangeRequest.newBuilder().setKey(KEY).build(),
                    Reply.of(read::complete, read::completeExceptionally));
            assertThat(read.get(90, TimeUnit.SECONDS).count()).isEqualTo(1);
        }
        CompletableFuture<PutAnswer> late = put(kv);
        assertThatThrownBy(() -> late.get(90, TimeUnit.SECONDS)).hasMessageContaining("etcdserver: server stopped");
    }

    private static CompletableFuture<PutAnswer> put(Kv kv) {
        CompletableFuture<PutAnswer> answer = new CompletableFuture<>();
        kv.put(
                CALLER,
                PutRequest.newBuilder().setKey(KEY).build(),
                Reply.of(answer::complete, answer::completeExceptionally));
        return answer;
    }
}
