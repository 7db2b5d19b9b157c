package io.kvorum.client;

import io.kvorum.client.http2.Http2Stream;

/**
 * A streaming call, with what {@link Calls} needs to recover from its failure.
 *
 * @param token the authentication token that it was opened with; empty for none
 */
record OpenStream(Http2Stream stream, Member member, String token) {}
