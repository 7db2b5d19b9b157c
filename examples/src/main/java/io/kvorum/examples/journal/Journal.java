package io.kvorum.examples.journal;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/** Entries in a file, the first one with index 1. It only grows. */
final class Journal implements AutoCloseable {
    private final FileChannel file;
    private final List<CommittedEntry> found = new ArrayList<>();

    Journal(Path directory, MemberId self) throws IOException {
        Path path = directory.resolve("entries");
        ByteBuffer records = ByteBuffer.wrap(Files.exists(path) ? Files.readAllBytes(path) : new byte[0]);
        int end = 0;
        while (records.remaining() > 12) {
            int length = records.getInt();
            long checksum = records.getLong();
            if (length < 0
                    || length > records.remaining()
                    || checksum != checksum(records.slice(records.position(), length))) {
                break; // cut short by a crash: nobody was told of it
            }
            found.add(decode(found.size() + 1, records.slice(records.position(), length), self));
            end = records.position() + length;
            records.position(end);
        }
        file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        file.truncate(end).position(end);
    }

    /** What was there when it was opened. */
    List<CommittedEntry> found() {
        return found;
    }

    /** Returns when the entries would survive a loss of power. */
    void append(List<CommittedEntry> entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        for (CommittedEntry entry : entries) {
            byte[] record = encode(entry);
            out.writeInt(record.length);
            out.writeLong(checksum(ByteBuffer.wrap(record)));
            out.write(record);
        }
        for (ByteBuffer rest = ByteBuffer.wrap(bytes.toByteArray()); rest.hasRemaining(); ) {
            file.write(rest);
        }
        file.force(false);
    }

    private static byte[] encode(CommittedEntry entry) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeLong(entry.term());
        if (entry instanceof CommittedEntry.Command command) {
            out.writeInt(-1);
            out.write(command.payload().toByteArray());
        } else if (entry instanceof CommittedEntry.MembershipChanged changed) {
            String addresses =
                    String.join(" ", changed.membership().members().get(0).peerUrls());
            byte[] text = addresses.getBytes(StandardCharsets.UTF_8);
            out.writeInt(text.length);
            out.write(text);
            out.write(changed.context().toByteArray());
        }
        return bytes.toByteArray();
    }

    private static CommittedEntry decode(long index, ByteBuffer record, MemberId self) {
        long term = record.getLong();
        if (!record.hasRemaining()) {
            return new CommittedEntry.Blank(index, term);
        }
        int length = record.getInt();
        if (length < 0) {
            return new CommittedEntry.Command(index, term, Bytes.copyOf(record));
        }
        byte[] addresses = new byte[length];
        record.get(addresses);
        List<String> urls = List.of(new String(addresses, StandardCharsets.UTF_8).split(" "));
        Membership alone = new Membership(List.of(new Member(self, urls, false)), List.of());
        return new CommittedEntry.MembershipChanged(index, term, alone, Bytes.copyOf(record));
    }

    private static long checksum(ByteBuffer record) {
        CRC32 checksum = new CRC32();
        checksum.update(record);
        return checksum.getValue();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
