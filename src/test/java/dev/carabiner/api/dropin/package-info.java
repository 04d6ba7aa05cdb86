/** Tests applications that use the cluster manager alone, also with Vert.x's own tests. */
@NullMarked
package dev.carabiner.api.dropin;

import org.jspecify.annotations.NullMarked;
