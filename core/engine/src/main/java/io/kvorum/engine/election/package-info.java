/**
 * Locks and elections for clients, made of ordinary keys (R360): whoever has the oldest key under a name has the lock, or
 * leads. Nothing here knows the engine: it calls the services as any client does, under the caller's name.
 */
package io.kvorum.engine.election;
