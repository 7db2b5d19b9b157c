/** The way of finished answers from the watch lane to the sinks of the streams, with the bounds of what is under way. */
package io.kvorum.engine.watch.delivery;
