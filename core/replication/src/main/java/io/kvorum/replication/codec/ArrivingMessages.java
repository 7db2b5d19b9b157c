package io.kvorum.replication.codec;

import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.message.ForwardedCommand;
import io.kvorum.replication.message.ImplausibleMessageException;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.runtime.Metrics;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads what others send: the one place that everything passes before the core hears of it. What no member in order can have
 * sent is dropped, counted, and told once for each sender; of commands that were passed on, only the wrong ones. Any thread.
 */
public final class ArrivingMessages {
    private static final Logger LOG = LoggerFactory.getLogger(ArrivingMessages.class);

    /** Senders may invent their ids; those beyond are only counted. */
    private static final int TOLD_MAX = 64;

    private final MessageCodec codec;
    private final long payloadBytesMax;
    private final Acceptance acceptance;
    private final Metrics.Counter refused;
    private final Set<MemberId> told = new HashSet<>();

    /** See {@link io.kvorum.spi.consensus.ReplicatedStateMachine#acceptsFrom}. */
    @FunctionalInterface
    public interface Acceptance {
        boolean acceptsFrom(MemberId origin, long term, Bytes command);
    }

    /** @param payloadBytesMax longest payload that fits into a record of the log */
    public ArrivingMessages(MessageCodec codec, long payloadBytesMax, Acceptance acceptance, Metrics.Counter refused) {
        this.codec = codec;
        this.payloadBytesMax = payloadBytesMax;
        this.acceptance = acceptance;
        this.refused = refused;
    }

    /** @throws ImplausibleMessageException if this is no message that a member in order sends */
    public PeerMessage read(MemberId from, Bytes encoded) {
        PeerMessage message;
        try {
            message = codec.decode(from, encoded);
        } catch (ImplausibleMessageException refusal) {
            throw refusal;
        } catch (RuntimeException malformed) {
            throw new ImplausibleMessageException("it cannot be parsed: " + malformed);
        }
        if (message instanceof PeerMessage.WithEntries request) {
            for (LogEntry entry : request.entries()) {
                requireRoom(entry.payload());
            }
        } else if (message instanceof PeerMessage.ForwardedProposals proposals) {
            return judged(from, proposals);
        }
        return message;
    }

    /** Commands of many callers travel together: one that is wrong is refused, and the others go on. */
    private PeerMessage judged(MemberId from, PeerMessage.ForwardedProposals proposals) {
        List<ForwardedCommand> commands = new ArrayList<>(proposals.commands());
        boolean allRight = true;
        for (int i = 0; i < commands.size(); i++) {
            Bytes command = commands.get(i).command();
            if (command.length() > payloadBytesMax || !acceptance.acceptsFrom(from, proposals.term(), command)) {
                commands.set(i, commands.get(i).refused());
                refused(
                        from,
                        new ImplausibleMessageException("it forwards a command that its sender cannot have proposed"));
                allRight = false;
            }
        }
        return allRight
                ? proposals
                : new PeerMessage.ForwardedProposals(
                        proposals.term(), proposals.incarnation(), proposals.firstSequence(), commands);
    }

    private void requireRoom(Bytes payload) {
        if (payload.length() > payloadBytesMax) {
            throw new ImplausibleMessageException(
                    "it has an entry of " + payload.length() + " bytes, which does not fit into a log record");
        }
    }

    /** Notes that a message was dropped. */
    public void refused(MemberId from, ImplausibleMessageException refusal) {
        refused.increment();
        if (isFirstOf(from)) {
            LOG.warn(
                    "dropped an invalid message that claims to be from member {}: {}; further ones are"
                            + " only counted. Only members should be able to reach the peer port",
                    from,
                    refusal.getMessage());
        }
    }

    private synchronized boolean isFirstOf(MemberId from) {
        return told.size() < TOLD_MAX && told.add(from);
    }
}
