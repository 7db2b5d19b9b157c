package io.kvorum.benchmarks.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecordingFileTest {
    /** Written by the first release of format 1. It must never change. */
    private static final Path FORMAT_1 =
            Path.of("src/test/resources/io/kvorum/benchmarks/recording/format-1.recording");

    private static final ByteString NAME = ByteString.copyFromUtf8("name");
    private static final KeyValue KEY = KeyValue.newBuilder()
            .setKey(NAME)
            .setValue(NAME)
            .setCreateRevision(3)
            .setModRevision(7)
            .setVersion(2)
            .setLease(-5)
            .build();
    private static final Entry.Start START = new Entry.Start(9, true, "sample");
    private static final List<Entry> ENTRIES = List.of(
            new Entry.Key(KEY),
            new Entry.Lease(-5, 60),
            new Entry.Role(io.kvorum.api.authpb.Role.newBuilder().setName(NAME).build()),
            new Entry.User(io.kvorum.api.authpb.User.newBuilder()
                    .setName(NAME)
                    .addRoles("name")
                    .build()),
            new Entry.StateEnd(true),
            new Entry.Open(1, 10, 2, "name", "etcdserverpb.KV/DeleteRange"),
            new Entry.Request(
                    1, 11, DeleteRangeRequest.newBuilder().setKey(NAME).build().toByteString()),
            new Entry.Response(
                    1,
                    12,
                    DeleteRangeResponse.newBuilder().setDeleted(1).build().toByteString()),
            new Entry.Close(1, 13, Status.Code.CANCELLED, "gone"),
            new Entry.Change(14, 10, List.of(Event.newBuilder().setKv(KEY).build())));

    @TempDir
    private Path directory;

    private Path write(Completeness completeness) throws IOException {
        Path file = directory.resolve(completeness.name());
        try (RecordingWriter writer = RecordingWriter.create(file, START)) {
            for (Entry entry : ENTRIES) {
                writer.append(entry);
            }
            writer.finish(completeness);
        }
        return file;
    }

    private static List<Entry> read(Path file) throws IOException {
        try (RecordingReader reader = RecordingReader.open(file)) {
            assertThat(reader.start()).isEqualTo(START);
            List<Entry> entries = new ArrayList<>();
            for (Entry entry = reader.next(); entry != null; entry = reader.next()) {
                entries.add(entry);
            }
            return entries;
        }
    }

    @Test
    void aFileIsPrivateAndNeverReplaced() throws IOException {
        Path file = write(Completeness.COMPLETE);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThatThrownBy(() -> RecordingWriter.create(file, START)).hasMessageContaining(file + " already exists");
        assertThat(read(file)).isEqualTo(ENTRIES);
    }

    @Test
    void format1StaysReadable() throws IOException {
        assertThat(read(FORMAT_1)).isEqualTo(ENTRIES);
    }

    @Test
    void everyDamagedByteAndEveryCutIsReported() throws IOException {
        Path file = write(Completeness.COMPLETE);
        byte[] whole = Files.readAllBytes(file);
        for (int i = 0; i < whole.length; i++) {
            byte[] damaged = whole.clone();
            damaged[i] ^= 0x10;
            Files.write(file, damaged);
            String expected = i < 8 ? " is not a recording" : i < 12 ? " has format " : " is damaged at byte ";
            assertThatThrownBy(() -> read(file)).hasMessageContaining(file + expected);
            Files.write(file, Arrays.copyOf(whole, i));
            assertThatThrownBy(() -> read(file))
                    .hasMessageContaining(file + (i < 8 ? " is not a recording" : " is cut off"));
        }
    }

    @Test
    void anUnfinishedFileEndsWithItsLastWholeEntry() throws IOException {
        Path file = directory.resolve("killed");
        try (RecordingWriter writer = RecordingWriter.create(file, START)) {
            writer.append(ENTRIES.get(0));
            writer.append(ENTRIES.get(1));
            writer.flush();
        }
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length - 1));
        assertThat(read(file)).containsExactly(ENTRIES.get(0));
        try (RecordingReader reader = RecordingReader.open(file)) {
            assertThat(reader.completeness()).isEqualTo(Completeness.UNFINISHED);
        }
    }
}
