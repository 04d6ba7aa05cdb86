package dev.carabiner.internal.tools.conform.judge;

import static dev.carabiner.internal.tools.conform.judge.Findings.seconds;

import dev.carabiner.internal.tools.conform.judge.Entry.Closed;
import dev.carabiner.internal.tools.conform.judge.Entry.Limited;
import dev.carabiner.internal.tools.conform.judge.Entry.Opened;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The rules for credentials that end (A2) or were refused (A3). */
final class CredentialRules {
    private static final int RETRY_LIMIT = 10;
    private static final long RETRY_PERIOD_MILLIS = 1_000;

    private CredentialRules() {}

    /** A credential that the client sent, or that the member refused. */
    private record Shown(long at, int socket, String credential) {}

    static void judge(Transcript transcript, Findings findings) {
        List<JudgedRequest> auths = transcript.requests("auth");
        transcript.all(Limited.class).stream()
                .filter(limit ->
                        transcript.closing(limit.socket()).map(Closed::at).orElse(transcript.over()) > limit.until())
                .forEach(limit -> findings.check(
                        Rule.A2,
                        auths.stream()
                                .anyMatch(auth -> auth.socket() == limit.socket()
                                        && auth.at() > limit.at()
                                        && auth.at() <= limit.until()
                                        && auth.succeeded()),
                        () -> "the credential ended at " + seconds(limit.until())
                                + " (expected: auth with another one before, over the same socket)"));
        List<Shown> shown = Stream.concat(
                        auths.stream().map(CredentialRules::inRequest),
                        transcript.all(Opened.class).stream()
                                .flatMap(one ->
                                        one.credential().stream().map(text -> new Shown(one.at(), one.socket(), text))))
                .sorted(Comparator.comparingLong(Shown::at))
                .toList();
        for (Shown refusal : refusals(transcript, auths, shown)) {
            long again = shown.stream()
                    .filter(one -> one.at() > refusal.at()
                            && one.at() <= refusal.at() + RETRY_PERIOD_MILLIS
                            && one.credential().equals(refusal.credential()))
                    .count();
            findings.check(
                    Rule.A3,
                    again <= RETRY_LIMIT,
                    () -> "the client sent a credential " + again + " times in the " + seconds(RETRY_PERIOD_MILLIS)
                            + " after a member had refused it (expected: at most " + RETRY_LIMIT + ")");
        }
    }

    private static Shown inRequest(JudgedRequest auth) {
        return new Shown(auth.at(), auth.socket(), String.valueOf(auth.args().get("token")));
    }

    private static List<Shown> refusals(Transcript transcript, List<JudgedRequest> auths, List<Shown> shown) {
        List<Shown> refusals = new ArrayList<>();
        auths.stream()
                .filter(auth -> auth.failedWith("unauthenticated", "forbidden"))
                .map(auth -> new Shown(
                        auth.response().orElseThrow().at(),
                        auth.socket(),
                        inRequest(auth).credential()))
                .forEach(refusals::add);
        transcript.all(Closed.class).stream()
                .filter(one -> one.code() == Closed.UNAUTHENTICATED && one.by() == Entry.Side.MEMBER)
                .forEach(one -> shown.stream()
                        .filter(before -> before.socket() == one.socket() && before.at() <= one.at())
                        .reduce((earlier, later) -> later)
                        .ifPresent(last -> refusals.add(new Shown(one.at(), one.socket(), last.credential()))));
        return refusals;
    }
}
