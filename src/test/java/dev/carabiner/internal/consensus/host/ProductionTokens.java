package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.consensus.state.Tokens;

/** Gives {@link ShardTokens} to tests in other packages. */
public final class ProductionTokens {
    private ProductionTokens() {}

    public static Tokens create() {
        return new ShardTokens();
    }
}
