package io.kvorum.e2e.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import io.kvorum.api.ClientStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.server.Kvorum;
import io.kvorum.spi.client.ClientCall;
import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.spi.service.ServiceContext;
import io.kvorum.tck.Await;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** An in-memory member with a {@link FaultyPlugin}, and the calls that reach the plug-in's code. */
final class FaultyMember implements AutoCloseable {
    static final StringValue TEXT = StringValue.of("k");
    static final PutRequest PUT =
            PutRequest.newBuilder().setKey(TEXT.getValueBytes()).build();

    final FaultyPlugin plugin;
    final Kvorum member;
    final ServiceContext service;
    final MemoryBudget memory = new MemoryBudget(1 << 20);

    /** The context of the call that meets the fault. */
    final ClientCall client = new ClientCall(memory, "", Runnable::run);

    private RequestContext otherClient = TrialMember.ANONYMOUS;

    FaultyMember(FaultyPlugin plugin) {
        this.plugin = plugin;
        this.member = Kvorum.embedded()
                .inMemory()
                .port(0)
                .setting("client-transports", "http")
                .setting("bcrypt-cost", "4")
                .plugin(plugin)
                .start();
        this.service = plugin.serviceContext.join();
    }

    void enableAuthentication() {
        otherClient = new TrialMember(member).withUsers().as("root");
    }

    /** Calls a unary method of the service. The result is the response or the error. */
    CompletableFuture<Object> call(String method, RequestContext context) {
        return FaultyMember.<StringValue>outcome(
                reply -> member.services().call(name(method), context, TEXT, StringValue.parser(), reply));
    }

    CompletableFuture<Object> put(RequestContext context) {
        return outcome(reply -> member.services().call(context, PUT, reply));
    }

    ClientStream<Message> write(Responses responses) {
        return member.services().bothWays(name("Write"), client, StringValue.parser(), responses);
    }

    static String name(String method) {
        return FaultyPlugin.NAME + ".Trial/" + method;
    }

    static <A> CompletableFuture<Object> outcome(Consumer<Reply<A>> call) {
        CompletableFuture<Object> outcome = new CompletableFuture<>();
        call.accept(Reply.of(outcome::complete, outcome::complete));
        return outcome;
    }

    Object await(CompletableFuture<Object> outcome) {
        await(outcome::isDone, "the end of a call");
        return outcome.join();
    }

    void await(BooleanSupplier condition, String what) {
        Await.until(() -> condition.getAsBoolean() || member.stopped().isDone(), 60, what);
        assertThat(member.stopped()).as("the member's exit").isNotDone();
    }

    static void assertFailed(Object outcome, StatusCode status) {
        assertThat(outcome).isInstanceOfSatisfying(KvorumException.class, error -> {
            assertThat(error.status()).isEqualTo(status);
            assertThat(error.text()).contains("failed").endsWith("see the member's log");
        });
    }

    /** Writes a key as another client, and returns the revision. */
    long writeKey() {
        Object outcome = await(put(otherClient));
        assertThat(outcome).isInstanceOf(PutAnswer.class);
        return ((PutAnswer) outcome).header().revision();
    }

    /** Checks the member, and the plug-in's service, interceptor and exporter. */
    void assertServesOthers() {
        plugin.onIntercept = call -> call.proceed();
        assertThat(await(call("Release", otherClient))).isEqualTo(TEXT);
        long revision = writeKey();
        await(() -> plugin.exportedRevision.get() >= revision, "the export of a new revision");
    }

    @Override
    public void close() {
        member.close();
    }
}
