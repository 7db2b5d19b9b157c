package io.kvorum.benchmarks.recorder;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import java.util.HexFormat;
import java.util.List;

/** Passes the frames of one direction on, and reads only while the receiver keeps up. */
final class Relay extends ChannelInboundHandlerAdapter {
    private static final ByteBuf PREFACE = Http2CodecUtil.connectionPrefaceBuf();

    private final Channel peer;
    private final CallDecoder.Direction decoder;

    private Relay(Channel peer, CallDecoder.Direction decoder) {
        this.peer = peer;
        this.decoder = decoder;
    }

    /** Relays from one channel to another on the same event loop. */
    static void connect(Channel from, Channel to, CallDecoder.Direction decoder, boolean fromClient) {
        from.pipeline().addLast(new FrameSplitter(fromClient), new Relay(to, decoder));
        from.closeFuture()
                .addListener(
                        closed -> to.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE));
        from.config().setOption(ChannelOption.SO_KEEPALIVE, true);
        from.config().setAutoRead(true);
    }

    /** A GOAWAY frame without an error, which lets all streams so far complete. */
    static ByteBuf goAway() {
        return Unpooled.wrappedBuffer(
                HexFormat.of().parseHex("000008" + "0700" + "00000000" + "7fffffff" + "00000000"));
    }

    /** A frame is recorded before it is passed on, so that no effect precedes its cause in the file. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
        if (!frame.equals(PREFACE)) {
            decoder.read(context, ((ByteBuf) frame).duplicate());
        }
        peer.write(frame);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        peer.flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        peer.config().setAutoRead(context.channel().isWritable());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }

    /** Emits a client's preface, and then whole frames. */
    private static final class FrameSplitter extends ByteToMessageDecoder {
        private boolean prefaceDue;

        FrameSplitter(boolean fromClient) {
            prefaceDue = fromClient;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            int payload = in.isReadable(3) ? in.getUnsignedMedium(in.readerIndex()) : 0;
            int length = prefaceDue ? PREFACE.readableBytes() : Http2CodecUtil.FRAME_HEADER_LENGTH + payload;
            if (!in.isReadable(length)) {
                return;
            } else if (prefaceDue && !PREFACE.equals(in.slice(in.readerIndex(), length))) {
                context.close(); // HTTP/1, as for the JSON gateway
                return;
            }
            prefaceDue = false;
            // A copy: the decoder cannot discard what it has read while a slice waits to be written.
            out.add(in.readBytes(length));
        }
    }
}
