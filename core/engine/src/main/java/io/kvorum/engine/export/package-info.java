/**
 * Feeds the exporters from applied entries, so that they work with every consensus plug-in.
 *
 * <p>All decisions are made on the apply lane, which never waits for an exporter. Only the calls of an exporter run on its own lane.
 */
@NullMarked
package io.kvorum.engine.export;

import org.jspecify.annotations.NullMarked;
