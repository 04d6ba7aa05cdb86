package dev.carabiner.internal.tools.conform.judge;

import java.util.EnumSet;
import java.util.Set;

/** The rules of the page "WebSocket", with their marks there. */
public enum Rule {
    C1("each unanswered request has its own id"),
    C2("unknown events and fields are ignored"),
    A1("auth comes first"),
    A2("a credential is replaced before it expires"),
    A3("a refused credential is sent again only with back-off"),
    L1("each acquire has a new lease id"),
    L2("a request with an unknown outcome is retried or canceled"),
    L3("retries last for the remaining wait"),
    L4("an acquire that was given up leaves nothing behind"),
    L5("release and cancel are retried until they get a response"),
    H1("a lease counts from the sending of the request"),
    H2("after a wait, a lease that is half over is renewed first"),
    H3("a lease is renewed in time, and kept if that fails"),
    H4("the client stops when the lease is lost or over"),
    H5("the clock goes on while the machine sleeps"),
    H6("the resource gets the token of the lease"),
    R1("the client connects again soon, then with longer pauses"),
    R2("on a new socket, leases are renewed and requests retried"),
    R3("the client leaves a silent member"),
    R4("watches are started again"),
    R5("watched topics are read again every 5 s"),
    R6("the client keeps to its cluster");

    private final String summary;

    Rule(String summary) {
        this.summary = summary;
    }

    /** A new set of the rules that get a verdict, in the order of the page. The others only bring warnings. */
    public static Set<Rule> withVerdict() {
        return EnumSet.complementOf(EnumSet.of(R6));
    }

    /** What the rule asks for, in a few words. */
    public String summary() {
        return summary;
    }
}
