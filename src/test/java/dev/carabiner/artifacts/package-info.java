/** Tests the jars and POMs of the build, alone and in the applications of {@code src/it}. */
@NullMarked
package dev.carabiner.artifacts;

import org.jspecify.annotations.NullMarked;
