/**
 * The contract of client transports: {@link io.kvorum.tck.client.ClientTransportContract}. The author gives a
 * {@link io.kvorum.tck.client.TransportClient} that speaks the protocol; behind the transport are
 * {@link io.kvorum.tck.client.ScriptedServices} instead of an engine.
 */
package io.kvorum.tck.client;
