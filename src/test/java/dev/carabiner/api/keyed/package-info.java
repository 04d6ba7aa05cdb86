/** Tests keyed messages and entities, through the public API. */
@NullMarked
package dev.carabiner.api.keyed;

import org.jspecify.annotations.NullMarked;
