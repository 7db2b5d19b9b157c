package io.kvorum.ratelimit;

import com.google.protobuf.ByteString;

/** A key prefix: its text in the rule, and its bytes after percent-decoding. */
record Prefix(String text, ByteString bytes) {}
