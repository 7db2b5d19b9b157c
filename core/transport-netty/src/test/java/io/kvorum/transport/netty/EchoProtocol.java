package io.kvorum.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** A protocol that begins with its name and a blank, and sends everything back. */
record EchoProtocol(String name, Consumer<Channel> onInstall) implements ClientProtocol {
    EchoProtocol(String name) {
        this(name, connection -> {});
    }

    @Override
    public String applicationProtocol() {
        return name;
    }

    @Override
    public ProtocolMatch match(ByteBuf firstBytes) {
        String text = firstBytes.toString(StandardCharsets.US_ASCII);
        if (text.startsWith(name + " ")) {
            return ProtocolMatch.YES;
        }
        return (name + " ").startsWith(text) ? ProtocolMatch.MORE : ProtocolMatch.NO;
    }

    @Override
    public void install(Channel connection, Runnable begin) {
        connection.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext ctx, Object message) {
                ctx.writeAndFlush(message);
            }
        });
        onInstall.accept(connection);
        // Later is allowed too.
        connection.eventLoop().execute(begin);
    }
}
