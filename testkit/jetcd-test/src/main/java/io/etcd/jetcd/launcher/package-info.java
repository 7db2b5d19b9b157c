/**
 * Drop-in replacements for the classes of jetcd-launcher that run members in this JVM instead of in containers. Container options, such as
 * an image or a network, are accepted and ignored.
 */
@NullMarked
package io.etcd.jetcd.launcher;

import org.jspecify.annotations.NullMarked;
