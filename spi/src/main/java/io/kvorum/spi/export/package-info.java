/**
 * The extension point for exporters, which copy what the cluster has committed to an external system.
 *
 * <p>Every member creates the configured exporters and retains recent entries in memory. The leader runs each exporter in a
 * <em>session</em>, and the next leader starts a new one. The server guarantees the following:
 *
 * <ul>
 * <li>Within a session, entries arrive in log order with consecutive indexes. Only a snapshot can skip entries, and it says so.
 * <li>A session continues after the position that {@link io.kvorum.spi.export.Exporter#start} returns, so an entry arrives at least once.
 * <li>Clients never wait for an exporter. An exporter that falls behind the retained history gets a snapshot instead.
 * </ul>
 *
 * <table>
 * <caption>Rules for exporters; module {@code tck} has a test for each</caption>
 * <tr><td>EXP-1</td><td>An exporter acknowledges a position, or returns it from {@code start}, only when everything up to it is
 * stored in the destination.</td></tr>
 * <tr><td>EXP-2</td><td>When {@code flush} returns, everything that was delivered is acknowledged.</td></tr>
 * <tr><td>EXP-3</td><td>Entries may arrive again, in a new session or on another member. The destination loses nothing because of
 * that.</td></tr>
 * <tr><td>EXP-4</td><td>A deposed leader's session may overlap with its successor's. Its late writes do not damage what the successor
 * has stored.</td></tr>
 * <tr><td>EXP-5</td><td>An exporter continues after a snapshot that skips entries, and closes every snapshot.</td></tr>
 * <tr><td>EXP-6</td><td>An unavailable destination fails the session, not {@code create}, and a later session of the same exporter
 * succeeds.</td></tr>
 * </table>
 */
@NullMarked
package io.kvorum.spi.export;

import org.jspecify.annotations.NullMarked;
