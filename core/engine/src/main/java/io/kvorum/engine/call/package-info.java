/**
 * The path of every call: a {@link io.kvorum.engine.call.Route} for each RPC, and one ordered list of
 * {@linkplain io.kvorum.engine.call.Filter filters} in front of all routes.
 */
@NullMarked
package io.kvorum.engine.call;

import org.jspecify.annotations.NullMarked;
