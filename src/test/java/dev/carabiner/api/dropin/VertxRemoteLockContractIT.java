package dev.carabiner.api.dropin;

import java.util.Map;
import org.junit.BeforeClass;

/** Runs Vert.x's own tests of clustered locks on applications with {@code remote.members}. */
public final class VertxRemoteLockContractIT extends VertxLockContractIT {
    /** JUnit runs this in place of the method that it hides. */
    @BeforeClass
    public static void startShared() throws Exception {
        startShared(node -> Map.of("remote.members", node.member(0).http()));
    }
}
