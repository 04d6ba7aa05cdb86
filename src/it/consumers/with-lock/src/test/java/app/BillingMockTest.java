package app;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.carabiner.BlockingLocks;
import dev.carabiner.LeasedLock;
import dev.carabiner.client.BlockingClient;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

@SpringBootTest
@MockitoBean(types = BlockingClient.class)
class BillingMockTest {
    @MockitoBean
    BlockingLocks locks;

    @Test
    void bills(@Autowired Billing billing) throws Exception {
        LeasedLock lock = mock(LeasedLock.class, RETURNS_MOCKS);
        when(lock.tryLock(anyLong(), any())).thenReturn(true);
        when(locks.asLock(eq("orders/1"), any())).thenReturn(lock);

        billing.bill("1", 10);

        verify(lock).unlock();
    }
}
