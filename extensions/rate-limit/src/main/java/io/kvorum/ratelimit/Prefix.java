package io.kvorum.ratelimit;

import com.google.protobuf.ByteString;

/** A key prefix as a rule spells it, and with its percent escapes decoded. */
record Prefix(String text, ByteString bytes) {}
