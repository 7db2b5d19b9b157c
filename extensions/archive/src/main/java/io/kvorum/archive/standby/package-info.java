/** A read-only member that follows an archive. It is a consensus plug-in, so the engine serves it like any other member. */
@NullMarked
package io.kvorum.archive.standby;

import org.jspecify.annotations.NullMarked;
