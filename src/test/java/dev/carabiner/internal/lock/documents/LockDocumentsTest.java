package dev.carabiner.internal.lock.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import org.junit.jupiter.api.Test;

/** Tests events as clients see them. */
final class LockDocumentsTest {
    private static final LeaseKey KEY = new LeaseKey(new LockName("orders/42"), new LeaseId("mine"));
    private static final FencingToken TOKEN = new FencingToken(1843772417835009L);

    @Test
    void changed_hasTheStateAfterTheChange() {
        LockChange granted = new LockChange(KEY, "", "billing-7", TOKEN, LockChange.Cause.GRANTED, true);
        assertThat(LockDocuments.changedEvent(granted, Principal.ANYBODY).encode())
                .isEqualTo("{\"lock\":\"orders/42\",\"state\":\"held\",\"leaseId\":\"mine\",\"holder\":\"billing-7\","
                        + "\"token\":1843772417835009,\"cause\":\"granted\"}");
        LockChange expired = new LockChange(KEY, "", "", TOKEN, LockChange.Cause.EXPIRED, false);
        assertThat(LockDocuments.changedEvent(expired, Principal.ANYBODY).getString("state"))
                .isEqualTo("free");
        assertThat(LockDocuments.changedEvent(expired, Principal.ANYBODY).getString("cause"))
                .isEqualTo("expired");
    }

    @Test
    void lost_saysHow() {
        Push.LeaseLost broken = new Push.LeaseLost("coordinator", KEY, TOKEN, Push.Loss.BROKEN, "maintenance");
        assertThat(LockDocuments.lostEvent(broken).encode())
                .isEqualTo("{\"lock\":\"orders/42\",\"leaseId\":\"mine\",\"token\":1843772417835009,"
                        + "\"reason\":\"broken\"}");
        Push.LeaseLost expired = new Push.LeaseLost("coordinator", KEY, TOKEN, Push.Loss.EXPIRED, "");
        assertThat(LockDocuments.lostEvent(expired).getString("reason")).isEqualTo("expired");
    }
}
