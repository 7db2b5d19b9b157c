/** Runs the services of plug-ins, each on a lane of its own. */
@NullMarked
package io.kvorum.server.hosting;

import org.jspecify.annotations.NullMarked;
