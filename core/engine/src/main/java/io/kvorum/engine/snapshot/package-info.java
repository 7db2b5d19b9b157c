/** Reads snapshots for other members from the storage, and loads the snapshots that they send. Neither uses a temporary file. */
package io.kvorum.engine.snapshot;
