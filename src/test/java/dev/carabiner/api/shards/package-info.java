/** Tests the ring, and the work that follows it, on real members. */
@NullMarked
package dev.carabiner.api.shards;

import org.jspecify.annotations.NullMarked;
