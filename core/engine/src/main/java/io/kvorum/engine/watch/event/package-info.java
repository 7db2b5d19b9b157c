/** Events in the forms that watchers want, encoded once for all of them. */
package io.kvorum.engine.watch.event;
