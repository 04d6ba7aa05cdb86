/** Tests what becomes of leases, threads and work when a verticle, a member or Vert.x ends. */
@NullMarked
package dev.carabiner.api.shutdown;

import org.jspecify.annotations.NullMarked;
