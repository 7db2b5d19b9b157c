/** Services of plug-ins in a whole server. */
@NullMarked
package io.kvorum.e2e.service;

import org.jspecify.annotations.NullMarked;
