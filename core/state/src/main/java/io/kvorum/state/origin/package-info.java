/** The origin of a cluster's history: how a restore computes it, and where the replicated state keeps it. */
@NullMarked
package io.kvorum.state.origin;

import org.jspecify.annotations.NullMarked;
