package dev.carabiner.internal.holder.scope;

import dev.carabiner.PartitionHandler;

/**
 * A handler that only passes its calls on to threads of its own. It does not need the context of
 * its caller, which may be a worker that waits for these calls.
 */
public interface ThreadedHandler extends PartitionHandler {}
