package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;

import java.util.List;

/** Mutants of how an owner confirms its answers. */
final class CommitMutants {
    private static final String LANE = "ShardLane";
    private static final String COMMIT = "Commit";
    private static final String WRITE = "Commit commit = new Commit(services, register, current.bytes(), step.next())";
    private static final String READ_IS_OURS =
            "if (current.bytes().equals(read.result())) { onVerified(current, step); }";

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "answer before the commit",
                    "No answer leaves before the register has confirmed it.",
                    edit(
                            LANE,
                            WRITE,
                            "step.replies().forEach(addressed -> services.output().reply(addressed.to(), addressed.reply()));"
                                    + WRITE)),
            Mutant.of(
                    "answer from memory",
                    "A batch that changed nothing is confirmed by a read.",
                    edit(LANE, "verifyByRead(current, step);", "onVerified(current, step);")),
            Mutant.of(
                    "any value confirms",
                    "The read must show the same commit id.",
                    edit(LANE, "if (current.bytes().equals(read.result()))", "if (read.result() != null)")),
            Mutant.of(
                    "a confirmation lasts a second",
                    "Each batch needs a read of its own; an earlier one says nothing of now.",
                    edit(LANE, "private boolean busy;", "private boolean busy; private long sureNanos;"),
                    edit(
                            LANE,
                            "verifyByRead(current, step);",
                            "if (services.now().nanos() - sureNanos < 1_000_000_000L) onVerified(current, step);"
                                    + " else verifyByRead(current, step);"),
                    edit(
                            LANE,
                            "serving = current; services",
                            "serving = current; sureNanos = services.now().nanos(); services")),
            Mutant.of(
                    "a read under way confirms what came later",
                    "The read is sent after the last command of its batch has arrived.",
                    edit(LANE, READ_IS_OURS, """
                            if (current.bytes().equals(read.result())) {
                                LockStep late = services.rules().step(current.state(), current.soft(),
                                        inbox.next(services.batchLimit()), services.now());
                                services.rules().onVerified(current.soft(), step, services.now().nanos());
                                step.replies().forEach(addressed -> services.output().reply(addressed.to(), addressed.reply()));
                                step.pushes().forEach(services.output()::push);
                                if (late.changed()) {
                                    commit(current, late);
                                } else {
                                    onVerified(current, late);
                                }
                            }""")),
            Mutant.of(
                    "two batches at once",
                    "From the moment a batch is formed until its outcome is known the shard answers nothing at all.",
                    edit(LANE, "if (current == null || busy || closed)", "if (current == null || closed)")),
            Mutant.of(
                    "an open outcome is a failure",
                    "Not applied yet is not: not applied. The same is written again until one of the writes wins.",
                    edit(COMMIT, "later(this::attempt);", "outcome.complete(Optional.empty());"),
                    edit(LANE, "current.soft()), step); } else { lose(current, step); }", """
                            current.soft()), step); } else {
                                LockReply no = new LockReply.Moved(services.ring().view().version());
                                step.replies().forEach(addressed -> services.output().reply(addressed.to(), no));
                                pump();
                            }""")),
            Mutant.of(
                    "an open outcome is a success",
                    "A write that was not answered may never be applied.",
                    edit(COMMIT, "later(this::attempt);", """
                            ShardState hoped = content.withCommitId(attempts.iterator().next());
                            outcome.complete(Optional.of(StoredShard.snapshot(hoped)));""")),
            Mutant.of(
                    "another member's value is a success",
                    "Only our own commit id says that it was our write.",
                    edit(COMMIT, "return attempts.contains(stored.state().commitId()) ?", "return true ?")),
            Mutant.of(
                    "write over what is there",
                    "The expected value is the very bytes that were read.",
                    edit(
                            COMMIT,
                            "private Future<Boolean> write(Buffer next, boolean extended) {",
                            "private Future<Boolean> write(Buffer next, boolean extended) {"
                                    + " if (!attempts.isEmpty()) {"
                                    + " return register.read().compose(found -> register.compareAndSet(found, next)); }")),
            Mutant.of(
                    "a commit leaves out the locks that are free",
                    "What a commit writes behind the state before makes it the next state.",
                    edit(
                            "Batch",
                            "changedGrants.add(lease.id());",
                            "if (!held.isEmpty()) { changedGrants.add(lease.id()); }")),
            Mutant.of(
                    "a lost batch is applied again",
                    "A lane that loses a compare-and-set refuses its whole batch and never applies it again.",
                    edit(
                            LANE,
                            "private boolean busy;",
                            "private boolean busy; private List<LockCommand> last = List.of();"),
                    edit(LANE, "LockStep step; try", "last = commands; LockStep step; try"),
                    edit(
                            LANE,
                            "current.soft()), step); } else { lose(current, step); }",
                            "current.soft()), step); } else { retryOrFail(current); }"),
                    edit(LANE, "private void lose(Serving current, LockStep step) {", """
                            private void retryOrFail(Serving current) {
                                busy = true;
                                services.read(register).onComplete(read -> {
                                    if (read.failed() || read.result() == null) {
                                        stepTimer = Optional.of(services.timers().after(Commit.RETRY_DELAY, () -> retryOrFail(current)));
                                        return;
                                    }
                                    busy = false;
                                    serving = new Serving(
                                            dev.carabiner.internal.lock.messages.StoredShard.read(read.result()), current.soft());
                                    inbox.putBack(last);
                                    last = List.of();
                                    pump();
                                });
                            }
                            private void lose(Serving current, LockStep step) {""")));

    private CommitMutants() {}
}
