/** Tests what callers notice when real members leave, die or restart. */
@NullMarked
package dev.carabiner.cluster.failover;

import org.jspecify.annotations.NullMarked;
