package dev.carabiner.internal.gateway.ws;

import dev.carabiner.internal.gateway.ClientRates;

/**
 * The limits that apply to every socket.
 *
 * @param maxFrame the longest message that is read, in bytes
 * @param times the timeouts for its client
 * @param rates how many requests its client may make, over all its connections together
 * @param backlogs how much all sockets together may read ahead
 */
public record SocketLimits(int maxFrame, SocketTimeouts times, ClientRates rates, BacklogBudget backlogs) {}
