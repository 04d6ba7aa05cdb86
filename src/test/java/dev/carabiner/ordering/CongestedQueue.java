package dev.carabiner.ordering;

import java.util.List;
import java.util.function.UnaryOperator;

/** Adapts one queue to {@link OrderingRuleTest}. An adapter lives in the package of its queue. */
public interface CongestedQueue {
    /**
     * For each scenario, congests a new queue, offers it the requests in order, and lets it drain.
     *
     * @return for each scenario, the requests in the order in which they left
     */
    List<List<LeaseOp>> drainEach(List<List<LeaseOp>> scenarios) throws Exception;

    /** Returns a queue that runs one scenario at a time. */
    static CongestedQueue of(UnaryOperator<List<LeaseOp>> drain) {
        return scenarios -> scenarios.stream().map(drain).toList();
    }
}
