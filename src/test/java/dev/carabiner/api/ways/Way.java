package dev.carabiner.api.ways;

import dev.carabiner.api.ways.Driver.Target;

/** The ways in. */
enum Way {
    HTTP,
    WEB_SOCKET,
    EVENT_BUS,
    MEMBER_LOCKS,
    MEMBER_GET_LOCK,
    REMOTE_GET_LOCK,
    CARABINER_CLIENT,
    BLOCKING_CLIENT,
    ASYNC_CLIENT,
    AS_LOCK,
    WITH_LOCK,
    JAVASCRIPT,
    PYTHON,
    COMMAND;

    Driver open(Target target) throws Exception {
        return switch (this) {
            case HTTP -> ProtocolDrivers.http(target);
            case WEB_SOCKET -> ProtocolDrivers.webSocket(target);
            case EVENT_BUS -> ProtocolDrivers.eventBus(target);
            case MEMBER_LOCKS -> JavaDrivers.locks(target.member().locks());
            case MEMBER_GET_LOCK -> JavaDrivers.getLock(target.member().vertx());
            case REMOTE_GET_LOCK -> JavaDrivers.pod(target);
            case CARABINER_CLIENT -> JavaDrivers.carabinerClient(target);
            case BLOCKING_CLIENT -> JavaDrivers.blockingClient(target);
            case ASYNC_CLIENT -> JavaDrivers.asyncClient(target);
            case AS_LOCK -> JavaDrivers.asLock(target);
            case WITH_LOCK -> new SpringDriver(target);
            case JAVASCRIPT -> ScriptDriver.javaScript(target);
            case PYTHON -> ScriptDriver.python(target);
            case COMMAND -> new CommandDriver(target);
        };
    }
}
