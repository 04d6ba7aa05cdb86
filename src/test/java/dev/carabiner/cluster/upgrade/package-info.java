/** Rolls clusters of a release to this build, and back. */
@NullMarked
package dev.carabiner.cluster.upgrade;

import org.jspecify.annotations.NullMarked;
