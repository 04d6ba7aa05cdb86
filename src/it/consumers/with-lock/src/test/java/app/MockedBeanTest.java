package app;

import static org.mockito.Mockito.verify;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

@SpringBootTest
@MockitoSpyBean(types = CachedBilling.class)
class MockedBeanTest {
    @MockitoBean
    Billing billing;

    @Test
    void mockAndSpyOfLockedBeans_failNoStart(@Autowired Bills bills) {
        bills.billFenced("1");

        verify(billing).bill("1", 1);
    }
}
