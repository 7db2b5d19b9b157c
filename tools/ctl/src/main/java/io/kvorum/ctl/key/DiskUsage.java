package io.kvorum.ctl.key;

import com.google.protobuf.ByteString;
import io.kvorum.api.kvorumpb.PrefixSpace;
import io.kvorum.api.kvorumpb.SpaceRequest;
import io.kvorum.api.kvorumpb.SpaceResponse;
import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.text.Text;
import io.kvorum.ctl.output.SpaceView;
import io.kvorum.ctl.server.ServerFailure;
import io.kvorum.ctl.session.Session;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The {@code du} command. Pages come in key order, so it keeps only the largest prefixes and those of the next key. */
public final class DiskUsage implements Action {
    /** A page waits for the member's other scans, such as a hash. */
    private static final long PAGE_TIMEOUT = 60_000_000_000L;

    private static final Comparator<PrefixSpace> LARGEST_FIRST = Comparator.<PrefixSpace>comparingLong(
                    sum -> -sum.getLiveBytes() - sum.getHistoryBytes())
            .thenComparing(PrefixSpace::getPrefix, ByteString.unsignedLexicographicalComparator());

    public static Command command() {
        return new Command("du", "[<prefix>]", "Shows the keys, live bytes and history of the largest prefixes")
                .with(
                        Flag.number("depth", "levels below the prefix, at most 16; a level ends with /")
                                .initially("2"),
                        Flag.number("limit", "maximum number of prefixes to show")
                                .initially("50"))
                .runs(new DiskUsage())
                .ours();
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        Failure.require(line.number("limit") > 0, "--limit must be positive");
        Failure.require(line.number("depth") >= 0 && line.number("depth") <= 16, "--depth must be between 0 and 16");
        ByteString prefix = Text.message(String.join("", line.words()));
        SpaceRequest.Builder request =
                SpaceRequest.newBuilder().setPrefix(prefix).setDepth((int) line.number("depth"));
        Map<ByteString, PrefixSpace> open = new HashMap<>();
        open.put(prefix, PrefixSpace.newBuilder().setPrefix(prefix).build());
        TreeSet<PrefixSpace> largest = new TreeSet<>(LARGEST_FIRST);
        long omitted = 0;
        try (Session session = Session.open(line, invocation)) {
            long timeout = line.isGiven("command-timeout") ? session.limit() : PAGE_TIMEOUT;
            SpaceResponse page;
            do {
                page = session.server().call("kvorumpb.Usage/Space", request.build(), SpaceResponse.parser(), timeout);
                request.setStart(page.getNext());
                page.getPrefixesList().forEach(part -> open.merge(part.getPrefix(), part, DiskUsage::sum));
                for (ByteString one : List.copyOf(open.keySet())) {
                    if (!page.hasNext() || !page.getNext().getKey().startsWith(one)) {
                        largest.add(open.remove(one));
                    }
                }
                for (; largest.size() > line.number("limit"); omitted++) {
                    largest.pollLast();
                }
            } while (page.hasNext());
            session.print(new SpaceView(List.copyOf(largest), omitted));
        } catch (ServerFailure failure) {
            throw failure.isUnimplemented()
                    ? new Failure(Failure.ERROR, "the server does not support du: it is etcd, or an older Kvorum")
                    : Session.failure(Failure.ERROR, failure);
        }
    }

    private static PrefixSpace sum(PrefixSpace one, PrefixSpace other) {
        return one.toBuilder()
                .setKeys(one.getKeys() + other.getKeys())
                .setLiveBytes(one.getLiveBytes() + other.getLiveBytes())
                .setHistoryVersions(one.getHistoryVersions() + other.getHistoryVersions())
                .setHistoryBytes(one.getHistoryBytes() + other.getHistoryBytes())
                .build();
    }
}
