/** The example exporter {@code json-lines}; see {@code docs/plugins/exporter.md}. */
@NullMarked
package io.kvorum.examples.jsonlines;

import org.jspecify.annotations.NullMarked;
