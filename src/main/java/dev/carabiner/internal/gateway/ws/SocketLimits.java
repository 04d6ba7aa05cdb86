package dev.carabiner.internal.gateway.ws;

import dev.carabiner.internal.gateway.limits.ClientRates;
import dev.carabiner.internal.gateway.limits.ResponseBudget;

/**
 * The limits that apply to every socket.
 *
 * @param maxFrame the longest message that is read, in bytes
 * @param times the timeouts for its client
 * @param rates how many requests its client may make, over all its connections together
 * @param backlogs how much all sockets together may read ahead
 * @param responses how much all connections together may leave unread
 * @param events how many events may be on their way to all sockets together
 */
public record SocketLimits(
        int maxFrame,
        SocketTimeouts times,
        ClientRates rates,
        BacklogBudget backlogs,
        ResponseBudget responses,
        EventDispatcher events) {}
