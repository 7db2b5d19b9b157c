package io.kvorum.spi.export;

/**
 * A point in a cluster's history: the state after one log entry. All members have the same position for the same entry. A restored
 * cluster reuses indexes and terms, but with different wall-clock times, so the four values together identify the
 * history as well. An exporter that stores a position must store all four.
 *
 * @param index the entry's index in the log
 * @param term the term in which the entry was appended
 * @param revision the revision of the key space after the entry
 * @param wallMilliseconds the latest time of any command up to this entry, in milliseconds since 1970, by the clock of the member that
 *     received the request. It never decreases, and is 0 before the first command
 */
public record ExportPosition(long index, long term, long revision, long wallMilliseconds) {}
