package io.kvorum.transport.grpc.http2;

import io.kvorum.transport.grpc.wire.CallHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The headers at the beginning of a call; complete when {@link HeaderReader} gives them away. */
final class RequestHeaders extends CallHeaders {
    private final List<HeaderField> fields = new ArrayList<>(10);

    /** Those that services ask for; mostly none. */
    private List<HeaderField> special = List.of();

    private int size;

    @Nullable
    HeaderField method;

    @Nullable
    HeaderField path;

    @Nullable
    HeaderField contentType;

    @Nullable
    HeaderField timeout;

    @Nullable
    HeaderField encoding;

    void add(HeaderField field) {
        fields.add(field);
        size += field.size();
        switch (field.role()) {
            case METHOD -> method = field;
            case PATH -> path = field;
            case CONTENT_TYPE -> contentType = field;
            case TIMEOUT -> timeout = field;
            case ENCODING -> encoding = field;
            case USUAL -> {}
            case SPECIAL -> {
                if (special.isEmpty()) {
                    special = new ArrayList<>(2);
                }
                special.add(field);
            }
        }
    }

    List<HeaderField> fields() {
        return fields;
    }

    /** Whether messages may be compressed, by gzip then. */
    boolean isCompressed() {
        return encoding != null && encoding.value().equals("gzip");
    }

    @Override
    protected @Nullable String first(String name) {
        return special.isEmpty() ? null : first(special, name);
    }

    @Override
    public Optional<String> text(String name) {
        return Optional.ofNullable(first(fields, name));
    }

    private static @Nullable String first(List<HeaderField> among, String name) {
        for (HeaderField field : among) {
            if (field.name().equals(name)) {
                return field.value();
            }
        }
        return null;
    }

    @Override
    public int size() {
        return size;
    }
}
