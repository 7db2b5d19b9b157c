/** Writes the state into spools for other members, and takes over what they send. */
package io.kvorum.engine.snapshot;
