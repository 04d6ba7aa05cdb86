package dev.carabiner.api.ways;

import dev.carabiner.Carabiner;
import dev.carabiner.LockException;
import dev.carabiner.client.ClientOptions;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;

/** Uses one way in as its manual says, with its default time to live. Any thread may call it. */
interface Driver {
    /**
     * Takes the locks, does the work, and releases them. Only a way that has {@code acquireAll} gets several.
     *
     * @throws LockException with a code that {@link Outcome#of} reads, for a documented failure of the way,
     *     also after the work
     * @throws InterruptedException after an interrupt, on which the driver cancels as the way's callers do
     */
    void withLocks(List<String> locks, Wait wait, Work work) throws Exception;

    /** Takes a free lock, and drops every reference to its lease. Another process then collects its garbage. */
    default void acquireAndDrop(String lock, Duration ttl) throws Exception {
        throw new UnsupportedOperationException("this way has no lease to drop");
    }

    default void close() throws Exception {}

    /** What a holder does. */
    interface Work {
        /** Works under the locks. {@code isLost} returns whether the way has told the holder of a loss. */
        void run(Callable<Boolean> isLost);
    }

    /** Where a driver finds the cluster: the ways in a member use that member, and all others the URLs. */
    record Target(Carabiner member, List<String> urls, Optional<String> token) {
        Target(Carabiner member, List<String> urls) {
            this(member, urls, Optional.empty());
        }

        String joinedUrls() {
            return String.join(",", urls);
        }

        ClientOptions clientOptions() {
            ClientOptions options = ClientOptions.of(urls.toArray(String[]::new));
            return token.map(options::withCredential).orElse(options);
        }
    }

    /** Waits for a result, until an interrupt. */
    static <T> T result(Future<T> future) throws InterruptedException, ExecutionException {
        return future.toCompletionStage().toCompletableFuture().get();
    }
}
