package dev.carabiner.spring;

import dev.carabiner.BlockingLocks;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.internal.holder.blocking.HolderBlockingLocks;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the locks of a client that may be a mock, which a test stubs only after the context has started. */
final class ClientLocks {
    private ClientLocks() {}

    @SuppressWarnings("ReferenceEquality")
    static BlockingLocks of(BlockingClient client) {
        BlockingLocks locks = client.locks();
        if (locks instanceof HolderBlockingLocks) {
            return locks;
        }
        InvocationHandler late = (proxy, method, arguments) -> {
            if (ReflectionUtils.isEqualsMethod(method)) {
                return proxy == arguments[0];
            }
            Object target = method.getDeclaringClass() == Object.class ? client : client.locks();
            if (target == null) {
                throw LockInterceptor.unstubbed("BlockingClient.locks()");
            }
            return AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
        };
        return (BlockingLocks) Proxy.newProxyInstance(
                BlockingLocks.class.getClassLoader(), new Class<?>[] {BlockingLocks.class}, late);
    }
}
