/**
 * Locks and elections for clients, made of ordinary keys (R360): whoever has the oldest key under a name has the lock, or
 * leads. Apart from {@link QueueAccess}, they call the services as any client does, under the caller's name.
 */
package io.kvorum.engine.election;
