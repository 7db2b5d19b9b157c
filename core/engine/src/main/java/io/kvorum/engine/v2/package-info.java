/** Those who wait for keys of the v2 API, and the end of lifetimes there. */
package io.kvorum.engine.v2;
