package io.kvorum.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class EarlyHalfCloseTest {
    private final List<Object> events = new ArrayList<>();
    private final EmbeddedChannel channel =
            new EmbeddedChannel(new EarlyHalfClose(), new ChannelInboundHandlerAdapter() {
                @Override
                public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
                    events.add(event);
                }
            });

    @Test
    void aHandlerThatComesLaterReceivesTheEndOfInputAndKeepsTheConnection() {
        channel.writeInbound("request");
        endInput();
        assertThat(events).isEmpty();

        EarlyHalfClose.release(channel);
        advanceOneMinute();

        assertThat(events).containsExactly(ChannelInputShutdownEvent.INSTANCE);
        assertThat(channel.isOpen()).isTrue();
    }

    @Test
    void aConnectionThatGetsNoHandlerIsClosed() {
        channel.writeInbound("request");
        endInput();
        assertThat(channel.isOpen()).isTrue();

        advanceOneMinute();

        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aConnectionWithoutInputIsClosedImmediately() {
        endInput();

        assertThat(channel.isOpen()).isFalse();
    }

    private void endInput() {
        channel.freezeTime();
        channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    }

    private void advanceOneMinute() {
        channel.runPendingTasks();
        channel.advanceTimeBy(1, TimeUnit.MINUTES);
        channel.runPendingTasks();
    }
}
