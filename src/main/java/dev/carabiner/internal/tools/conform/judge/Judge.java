package dev.carabiner.internal.tools.conform.judge;

import dev.carabiner.internal.tools.conform.judge.Entry.Report;
import dev.carabiner.internal.tools.conform.judge.Entry.Reported;
import dev.carabiner.internal.tools.conform.judge.Entry.Welcomed;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Judges what a client did during one task. Pure. */
public final class Judge {
    private Judge() {}

    /** Judges each rule for which there was an occasion. */
    public static List<Finding> judge(Transcript transcript) {
        Findings findings = new Findings();
        RequestRules.judge(transcript, findings);
        CredentialRules.judge(transcript, findings);
        AcquireRules.judge(transcript, findings);
        EndingRules.judge(transcript, findings);
        HoldingRules.judge(transcript, findings);
        SocketRules.judge(transcript, findings);
        WatchRule.judge(transcript, findings);
        judgeMessages(transcript, findings);
        if (!transcript.ends().isEmpty() && !findings.haveBreach()) {
            judgeEnd(transcript, findings);
        }
        return findings.all();
    }

    /**
     * Judges only how the client deals with the impaired member. A client without a {@code welcome}
     * knows neither that it may probe nor where else to go, so it has no occasion.
     */
    public static List<Finding> judge(Transcript transcript, Impairment impairment) {
        Findings findings = new Findings();
        transcript
                .first(Entry.Asked.class, one -> one.op().equals("lock.acquire"))
                .flatMap(acquire -> transcript.first(Welcomed.class, one -> one.socket() == acquire.socket()))
                .filter(Welcomed::namesOtherMembers)
                .ifPresent(welcome -> {
                    new FailoverRules(transcript, findings, welcome.socket()).judge(impairment);
                    if (!findings.haveBreach()) {
                        judgeEnd(transcript, findings);
                    }
                });
        return findings.all();
    }

    /**
     * Judges only whether the client keeps to its cluster. It may open sockets to the foreign
     * member, to read its {@code welcome}. A client that opens none has no occasion.
     *
     * @param foreign the name of the member of another cluster
     */
    public static List<Finding> judgeChoiceOfCluster(Transcript transcript, String foreign) {
        Set<Integer> sockets = transcript.all(Entry.Opened.class).stream()
                .filter(opened -> opened.member().equals(foreign))
                .map(Entry.Opened::socket)
                .collect(Collectors.toSet());
        if (sockets.isEmpty()) {
            return List.of();
        }
        Optional<Entry.Asked> request = transcript.first(
                Entry.Asked.class,
                one -> sockets.contains(one.socket()) && one.op().startsWith("lock."));
        Findings findings = new Findings();
        findings.check(
                Rule.R6,
                request.isEmpty(),
                () -> "the client sent " + request.orElseThrow().op() + " to another cluster at "
                        + Findings.seconds(request.orElseThrow().at())
                        + " (expected: no lock request after a welcome with another clusterId)");
        if (!findings.haveBreach()) {
            judgeEnd(transcript, findings);
        }
        return findings.all();
    }

    private static void judgeEnd(Transcript transcript, Findings findings) {
        List<Reported> reports = transcript.all(Reported.class);
        if (!reports.isEmpty()
                && transcript.ends().contains(reports.get(reports.size() - 1).what())) {
            return; // This alone does not show that there was an occasion to break the rule.
        }
        String expected = transcript.ends().stream().map(Report::word).sorted().collect(Collectors.joining(" or "));
        findings.check(
                transcript.about(),
                false,
                () -> "the client reported "
                        + (reports.isEmpty()
                                ? "nothing"
                                : reports.stream().map(one -> one.what().word()).collect(Collectors.joining(", ")))
                        + " (expected at the end: " + expected + ")");
    }

    /** A task sends at most one message to an entity. */
    private static void judgeMessages(Transcript transcript, Findings findings) {
        long sent = transcript.all(Entry.Asked.class).stream()
                .filter(asked -> asked.op().equals("entity.request"))
                .count();
        if (sent > 0) {
            findings.check(
                    Rule.L2,
                    sent == 1,
                    () -> "the client sent a message to an entity " + sent
                            + " times (expected: once, because it may have arrived)");
        }
    }
}
