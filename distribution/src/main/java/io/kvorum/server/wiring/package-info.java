/**
 * The composition root: the only place that uses Guice. {@code MemberModule} says what a member is made of, {@link
 * io.kvorum.server.wiring.Startup} in which order it starts and stops.
 */
package io.kvorum.server.wiring;
