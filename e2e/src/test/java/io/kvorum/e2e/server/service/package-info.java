/** Services of plug-ins in a whole server. */
@NullMarked
package io.kvorum.e2e.server.service;

import org.jspecify.annotations.NullMarked;
