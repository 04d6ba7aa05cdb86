package dev.carabiner.internal.lock.owner;

import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.LockStep;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps an owner's pending commands to their requests. This is for the owner's log only, so that its
 * lines can be matched with those of the member that received the request.
 */
public final class RequestLogContext {
    private static final Logger LOG = System.getLogger(RequestLogContext.class.getName());
    /**
     * How many commands are remembered. A late copy gets no reply, so it is forgotten only when
     * this many others have come.
     */
    private static final int COMMAND_LIMIT = 20_000;
    /** How many request ids one log line names. */
    private static final int NAMED_LIMIT = 10;

    private final String memberId;

    // Owned by the coordination context.
    private final Map<AttemptId, RequestId> pending = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.@Nullable Entry<AttemptId, RequestId> eldest) {
            return size() > COMMAND_LIMIT;
        }
    };

    public RequestLogContext(String memberId) {
        this.memberId = memberId;
    }

    /** Records that a command has reached this owner. */
    public void arrived(RequestId request, int shard, LockCommand command) {
        pending.put(command.origin(), request);
        if (LOG.isLoggable(Level.DEBUG)) {
            LOG.log(
                    Level.DEBUG,
                    "request {0}: {1} for shard {2} at {3}, from {4}",
                    request,
                    kind(command),
                    Integer.toString(shard),
                    memberId,
                    command.origin().coordinator());
        }
    }

    /** Logs the reply to a command, and forgets the command. */
    void replied(AttemptId origin, LockReply reply) {
        RequestId request = pending.remove(origin);
        if (request != null && LOG.isLoggable(Level.DEBUG)) {
            LOG.log(Level.DEBUG, "request {0}: {1} answers {2}", request, memberId, kind(reply));
        }
    }

    /** The requests that a step replies to, as far as they are known. */
    Requests of(LockStep step) {
        return new Requests(step.replies().stream()
                .map(addressed -> pending.get(addressed.to()))
                .flatMap(Stream::ofNullable)
                .toList());
    }

    record Requests(List<RequestId> ids) {
        Requests {
            ids = List.copyOf(ids);
        }

        @Override
        public String toString() {
            String first = ids.stream().limit(NAMED_LIMIT).map(RequestId::text).collect(Collectors.joining(", "));
            return ids.isEmpty()
                    ? "none"
                    : first + (ids.size() > NAMED_LIMIT ? ", and " + (ids.size() - NAMED_LIMIT) + " more" : "");
        }
    }

    private static String kind(Object message) {
        return message.getClass().getSimpleName();
    }
}
