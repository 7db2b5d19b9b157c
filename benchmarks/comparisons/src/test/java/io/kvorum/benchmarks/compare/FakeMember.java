package io.kvorum.benchmarks.compare;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.benchmarks.load.RawCalls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A member that keeps nothing: leader is the first one of the list whose peer port is open, and every put is fine. */
final class FakeMember {
    private FakeMember() {}

    /** Starts one such member, or several. */
    static List<String> command() {
        return List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                FakeMember.class.getName(),
                "{port}",
                "{peer}",
                "{name}",
                "{cluster}");
    }

    /** Client port, peer port, name, and names with peer URLs of all. */
    public static void main(String[] arguments) throws Exception {
        List<Integer> peers = Stream.of(arguments[3].split(","))
                .map(member -> Integer.parseInt(member.substring(member.lastIndexOf(':') + 1)))
                .toList();
        int own = Integer.parseInt(arguments[1]);
        ServerSocket alive = new ServerSocket(own, 50, InetAddress.getLoopbackAddress());
        NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0])))
                .addService(ServerServiceDefinition.builder("etcdserverpb.KV")
                        .addMethod(RawCalls.PUT, (call, headers) -> answering(call, () -> new byte[0]))
                        .addMethod(RawCalls.TXN, (call, headers) -> answering(call, () -> new byte[0]))
                        .addMethod(RawCalls.RANGE, (call, headers) -> answering(call, () -> new byte[0]))
                        .build())
                .addService(ServerServiceDefinition.builder("etcdserverpb.Lease")
                        .addMethod(RawCalls.LEASE_GRANT, (call, headers) -> answering(call, () -> new byte[0]))
                        .addMethod(RawCalls.LEASE_KEEP_ALIVE, (call, headers) -> echoing(call))
                        .build())
                .addService(ServerServiceDefinition.builder("etcdserverpb.Maintenance")
                        .addMethod(
                                RawCalls.method("Maintenance/Status", MethodType.UNARY, true),
                                (call, headers) -> answering(call, () -> status(own, peers)))
                        .build())
                .build()
                .start()
                .awaitTermination();
        alive.close();
    }

    private static byte[] status(int own, List<Integer> peers) {
        int leader = peers.stream().filter(FakeMember::isOpen).findFirst().orElse(0);
        return StatusResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setMemberId(own))
                .setLeader(leader)
                .setRaftIndex(7)
                .setRaftAppliedIndex(7)
                .build()
                .toByteArray();
    }

    private static boolean isOpen(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    private static ServerCall.Listener<byte[]> answering(ServerCall<byte[], byte[]> call, Supplier<byte[]> answer) {
        call.request(2);
        return new ServerCall.Listener<>() {
            @Override
            public void onHalfClose() {
                byte[] message = answer.get();
                call.sendHeaders(new Metadata());
                call.sendMessage(message);
                call.close(Status.OK, new Metadata());
            }
        };
    }

    private static ServerCall.Listener<byte[]> echoing(ServerCall<byte[], byte[]> call) {
        call.sendHeaders(new Metadata());
        call.request(Integer.MAX_VALUE);
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(byte[] request) {
                call.sendMessage(request);
            }

            @Override
            public void onHalfClose() {
                call.close(Status.OK, new Metadata());
            }
        };
    }
}
