/**
 * The state as a stream of logical rows, which members with any storage backend can load.
 *
 * <pre>
 * file   := magic (8 bytes) chunk* end
 * chunk  := length (4 bytes, not 0) · CRC-32C of the payload (4 bytes) · payload
 * payload:= row*        a row never spans two chunks
 * row    := number of its kind (1) · key length (2) · key · value length (4) · value
 * end    := 0 (4 bytes) · number of rows (8 bytes) · SHA-256 of everything before (32 bytes)
 * </pre>
 *
 * <p>{@link io.kvorum.state.schema.RowKind} gives the numbers.
 */
package io.kvorum.state.snapshot;
