package io.kvorum.transport.http.openapi;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.Rpc;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Describes RPCs as OpenAPI 3.1: a path for each, with the messages of both directions. What a client reads there is what the
 * gateway does, since both come from the same table.
 */
public final class OpenApiDocument {
    private final MessageSchemas schemas = new MessageSchemas();
    private final Map<String, Rpc<?, ?, ?>> paths = new TreeMap<>();

    private OpenApiDocument(List<Rpc<?, ?, ?>> rpcs) {
        rpcs.forEach(rpc -> rpc.paths().stream()
                .filter(path -> !path.startsWith("/"))
                .forEach(path -> paths.put("/v3/" + path, rpc)));
    }

    /**
     * The document, with line breaks.
     *
     * @param version of the API, {@code 3.7.1} for instance
     */
    public static byte[] of(List<Rpc<?, ?, ?>> rpcs, String version) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = JsonFactory.builder().build().createGenerator(bytes)) {
            out.setPrettyPrinter(new DefaultPrettyPrinter());
            new OpenApiDocument(rpcs).write(out, version);
        } catch (IOException impossible) {
            throw new UncheckedIOException("failed to generate the OpenAPI document", impossible);
        }
        return bytes.toByteArray();
    }

    private void write(JsonGenerator out, String version) throws IOException {
        out.writeStartObject();
        out.writeStringField("openapi", "3.1.0");
        out.writeObjectFieldStart("info");
        out.writeStringField("title", "etcd v3 API over JSON");
        out.writeStringField("version", version);
        out.writeStringField(
                "description",
                "Keys and values are base64-encoded. 64-bit integers are returned as strings, and accepted as strings or numbers.");
        out.writeEndObject();
        out.writeObjectFieldStart("paths");
        for (Map.Entry<String, Rpc<?, ?, ?>> path : paths.entrySet()) {
            writePath(out, path.getKey(), path.getValue());
        }
        out.writeEndObject();
        out.writeObjectFieldStart("components");
        out.writeObjectFieldStart("schemas");
        schemas.write(out);
        out.writeEndObject();
        out.writeObjectFieldStart("securitySchemes");
        out.writeObjectFieldStart("token");
        out.writeStringField("type", "http");
        out.writeStringField("scheme", "bearer");
        out.writeStringField(
                "description", "Token from /v3/auth/authenticate; required when authentication is enabled.");
        out.writeEndObject();
        out.writeEndObject();
        out.writeEndObject();
        out.writeEndObject();
    }

    private void writePath(JsonGenerator out, String path, Rpc<?, ?, ?> rpc) throws IOException {
        out.writeObjectFieldStart(path);
        out.writeObjectFieldStart("post");
        out.writeStringField(
                "operationId",
                rpc.method().getService().getName() + "_" + rpc.method().getName()
                        + (path.equals("/v3/" + rpc.paths().get(0)) ? "" : "_old"));
        out.writeArrayFieldStart("tags");
        out.writeString(rpc.method().getService().getName());
        out.writeEndArray();
        writeSecurity(out, rpc.need());
        out.writeObjectFieldStart("requestBody");
        writeContent(out, schemas.reference(rpc.method().getInputType()));
        out.writeEndObject();
        out.writeObjectFieldStart("responses");
        out.writeObjectFieldStart("200");
        String answer = schemas.reference(rpc.method().getOutputType());
        if (rpc.call() instanceof Rpc.Unary) {
            out.writeStringField("description", "The response.");
            writeContent(out, answer);
        } else {
            out.writeStringField("description", "One line of JSON per response, until either side closes the stream.");
            writeContent(out, schemas.lineOf(rpc.method().getOutputType()));
        }
        out.writeEndObject();
        out.writeObjectFieldStart("default");
        out.writeStringField("description", "The error.");
        writeContent(out, rpc.call() instanceof Rpc.Unary ? MessageSchemas.ERROR : MessageSchemas.ERROR_LINE);
        out.writeEndObject();
        out.writeEndObject();
        out.writeEndObject();
        out.writeEndObject();
    }

    /** Empty requirements stand for a caller without a token, who is served while users are off. */
    private static void writeSecurity(JsonGenerator out, Need need) throws IOException {
        out.writeArrayFieldStart("security");
        out.writeStartObject();
        out.writeEndObject();
        if (need != Need.NOTHING) {
            out.writeStartObject();
            out.writeArrayFieldStart("token");
            out.writeEndArray();
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private static void writeContent(JsonGenerator out, String reference) throws IOException {
        out.writeObjectFieldStart("content");
        out.writeObjectFieldStart("application/json");
        out.writeObjectFieldStart("schema");
        out.writeStringField("$ref", reference);
        out.writeEndObject();
        out.writeEndObject();
        out.writeEndObject();
    }
}
