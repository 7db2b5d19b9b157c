/**
 * A world in one thread: virtual time and chance from a seed. Its disk and its network have packages of their own.
 *
 * <p>Nothing here is safe for several threads, and nothing needs to be.
 */
package io.kvorum.tck.sim;
