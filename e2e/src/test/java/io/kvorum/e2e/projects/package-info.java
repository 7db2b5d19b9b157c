/** Generated projects and applications, built with Maven. */
@NullMarked
package io.kvorum.e2e.projects;

import org.jspecify.annotations.NullMarked;
