package dev.carabiner.internal.vertx;

import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.impl.WorkerExecutor;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.CountDownLatch;

/**
 * Lets the other tasks of a verticle with virtual threads run while one of them waits. Vert.x runs
 * only one of them at a time, and another task may hold the lock that this one waits for.
 *
 * <p>{@code Future.await()} does that too, but after an interrupt Vert.x may resume a task that has
 * ended, and the verticle never runs again.
 */
public final class TaskSuspension {
    private TaskSuspension() {}

    /**
     * Suspends the current task during a wait, and then resumes it. Outside a verticle with virtual
     * threads, it just runs the wait. An interrupt stays set.
     */
    public static void suspendDuring(Runnable wait) {
        if (!(Vertx.currentContext() instanceof ContextInternal context
                && context.threadingModel() == ThreadingModel.VIRTUAL_THREAD
                && context.executor() instanceof WorkerExecutor tasks
                && tasks.inThread())) {
            wait.run();
            return;
        }
        WorkerExecutor.Execution execution;
        try {
            execution = tasks.currentExecution();
        } catch (IllegalStateException notRunningATask) {
            wait.run();
            return;
        }
        boolean suspended = execution.trySuspend() != null;
        wait.run();
        if (suspended) { // Otherwise the verticle has ended.
            // Not the latch of Vert.x: an interrupted wait for that one resumes the task a second time.
            CountDownLatch resumed = new CountDownLatch(1);
            resume(execution, resumed::countDown);
            await(resumed, context);
        }
    }

    /** Uses reflection, because the return type differs between versions of Vert.x 5.1. */
    private static void resume(WorkerExecutor.Execution execution, Runnable onResumed) {
        try {
            WorkerExecutor.Execution.class.getMethod("resume", Runnable.class).invoke(execution, onResumed);
        } catch (ReflectiveOperationException unknown) {
            throw new LinkageError("this version of Vert.x cannot resume a task", unknown);
        }
    }

    private static void await(CountDownLatch resumed, ContextInternal context) {
        boolean interrupted = false;
        // A verticle that has ended resumes no task. It interrupts its tasks instead.
        while (resumed.getCount() > 0 && !(interrupted && Contexts.isClosed(context))) {
            try {
                resumed.await();
            } catch (InterruptedException interrupt) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
