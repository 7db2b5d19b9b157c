/**
 * Formats and file helpers that several modules share, such as HPACK's Huffman code, PEM, DNS SRV records and
 * memberships. The types are public only for Kvorum's own modules and are not a stable API. They need no library,
 * because the client loads them.
 */
@NullMarked
package io.kvorum.formats;

import org.jspecify.annotations.NullMarked;
