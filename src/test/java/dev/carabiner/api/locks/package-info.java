/** Tests locks and counters on real members, through the Java API and the gateways. */
@NullMarked
package dev.carabiner.api.locks;

import org.jspecify.annotations.NullMarked;
