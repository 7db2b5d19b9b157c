/** A disk that forgets what was not synced, tears writes and fails on demand, with a log and a storage that keep their files there. */
package io.kvorum.tck.sim.disk;
