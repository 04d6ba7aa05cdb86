package dev.carabiner.internal.cli;

import dev.carabiner.ErrorCode;
import dev.carabiner.LeaseSet;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.protocol.ErrorDetails;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Acquires the locks that {@code carabiner lock} names, and words a refusal for its user. */
final class WantedLocks {
    private final CarabinerClient client;
    private final List<String> names;
    private final LockOptions options;
    private final Promise<Void> unwanted = Promise.promise();

    WantedLocks(CarabinerClient client, List<String> names, LockOptions options) {
        this.client = client;
        this.names = List.copyOf(names);
        this.options = options;
    }

    Future<LeaseSet> acquire() {
        HolderLocks locks = (HolderLocks) client.locks();
        return locks.acquireAllUnless(names, options, unwanted.future()).recover(this::explained);
    }

    /** Ends the wait, or releases the locks without their minimum hold. Closing the client waits for that. */
    void giveBack() {
        unwanted.complete();
    }

    /** The holder puts the name of the lock before its refusal. That is of use only if there are several. */
    private Future<LeaseSet> explained(Throwable failure) {
        String message = Terminal.reason(failure);
        if (failure instanceof LockException bad && new ErrorDetails(bad.details()).isAbout("atLeast")) {
            return Future.failedFuture(new LockException(bad.code(), message.replaceFirst("atLeast", "--at-least")));
        }
        Optional<String> refusing = names.stream()
                .filter(name -> message.startsWith(name + ": "))
                .max(Comparator.comparingInt(String::length));
        if (refusing.isEmpty() || !(failure instanceof LockException refused)) {
            return Future.failedFuture(failure);
        }
        String name = refusing.get();
        String prefix = names.size() == 1 ? "" : TextTable.printable(name) + ": ";
        String reason = message.substring((name + ": ").length());
        Future<Optional<String>> kept =
                refused.code().equals(ErrorCode.HELD.label()) ? kept(name) : Future.succeededFuture(Optional.empty());
        return kept.compose(
                better -> Future.failedFuture(new LockException(refused.code(), prefix + better.orElse(reason))));
    }

    /** Says for how long a lock is only being kept; empty if it is in use, or if this user may not read it. */
    private Future<Optional<String>> kept(String name) {
        return client.call(Op.LOCK_GET.label(), JsonObject.of("lock", name))
                .map(lock -> Documents.each(lock, "holders").allMatch(Documents::isKept)
                        ? Documents.each(lock, "holders")
                                .max(Comparator.comparing(lease -> lease.getLong("remaining")))
                                .map(lease -> "the lock was released, and is only being kept for another "
                                        + Documents.seconds(lease, "remaining"))
                        : Optional.<String>empty())
                .otherwise(Optional.empty());
    }
}
