package io.kvorum.benchmarks.replay;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.Status;
import io.kvorum.api.authpb.Role;
import io.kvorum.api.authpb.User;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.api.rpc.EtcdRpcs;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.benchmarks.recording.CallKind;
import io.kvorum.benchmarks.recording.Completeness;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.recording.RecordingWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Writes a recording from a script with one entry on each line, so that a test decides the order of concurrent calls. */
public final class ScriptedRecording {
    private final RecordingWriter writer;
    private final Map<Long, String> methods = new HashMap<>();
    private long micros = 1;
    private String user = Entry.ANONYMOUS;

    private ScriptedRecording(RecordingWriter writer) {
        this.writer = writer;
    }

    /** The recording starts at revision 100. Messages are in protobuf's text format. */
    public static Path write(Path file, String script, Completeness completeness) throws IOException {
        try (RecordingWriter writer = RecordingWriter.create(file, new Entry.Start(100, true, "test"))) {
            ScriptedRecording recording = new ScriptedRecording(writer);
            for (String line : script.lines().toList()) {
                String[] words = (line + " ").split(" ", 2);
                recording.add(words[0], words[1].strip());
            }
            writer.finish(completeness);
        }
        return file;
    }

    private void add(String word, String rest) throws IOException {
        switch (word) {
            case "key" -> writer.append(new Entry.Key(TextFormat.parse(rest, KeyValue.class)));
            case "lease" -> writer.append(new Entry.Lease(Long.parseLong(rest), 5));
            case "role" -> writer.append(new Entry.Role(TextFormat.parse(rest, Role.class)));
            case "user" -> writer.append(new Entry.User(TextFormat.parse(rest, User.class)));
            case "start" -> writer.append(new Entry.StateEnd(rest.equals("with authentication")));
            case "at" -> micros = Long.parseLong(rest) * 1_000;
            case "as" -> user = rest;
            case "change" -> {
                WatchResponse change = TextFormat.parse(rest, WatchResponse.class);
                writer.append(new Entry.Change(micros, change.getHeader().getRevision(), change.getEventsList()));
            }
            default -> addToCall(Long.parseLong(word), (rest + " ").split(" ", 2));
        }
    }

    /** A method's name opens the call, "&gt;" is a later request, "&lt;" a response, and "!" a status. */
    private void addToCall(long call, String[] words) throws IOException {
        String method = methods.computeIfAbsent(
                call,
                first -> EtcdRpcs.ALL.stream()
                        .map(Rpc::fullName)
                        .filter(name -> name.endsWith("/" + words[0]))
                        .findAny()
                        .orElseThrow());
        switch (words[0]) {
            case "!" -> writer.append(new Entry.Close(call, micros, Status.Code.valueOf(words[1].strip()), ""));
            case "<" -> {
                writer.append(
                        new Entry.Response(call, micros, parse(Methods.response(method, ByteString.EMPTY), words[1])));
                if (CallKind.of(method) != CallKind.STREAM) {
                    writer.append(new Entry.Close(call, micros, Status.Code.OK, ""));
                }
            }
            default -> {
                if (!words[0].equals(">")) {
                    writer.append(new Entry.Open(call, micros, (int) call % 3, user, method));
                }
                writer.append(
                        new Entry.Request(call, micros, parse(Methods.request(method, ByteString.EMPTY), words[1])));
            }
        }
    }

    private static ByteString parse(Message type, String text) throws IOException {
        return TextFormat.parse(text, type.getClass()).toByteString();
    }
}
