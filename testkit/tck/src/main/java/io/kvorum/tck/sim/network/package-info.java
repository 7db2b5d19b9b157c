/** A network that loses, delays and repeats, and the peer transport on it. */
package io.kvorum.tck.sim.network;
