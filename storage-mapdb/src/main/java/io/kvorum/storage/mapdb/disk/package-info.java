/** A store's disk space, and the settings that size its files. */
package io.kvorum.storage.mapdb.disk;
