package io.kvorum.replication.message;

import io.kvorum.spi.MemberId;

/** A message and where it goes. */
public record Envelope(MemberId to, PeerMessage message) {}
