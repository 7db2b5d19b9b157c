/** The smoke test on Windows. {@code WindowsIT} runs the {@code *Scenarios} classes in a Windows JDK under Wine. */
@NullMarked
package io.kvorum.e2e.packages.windows;

import org.jspecify.annotations.NullMarked;
