package dev.carabiner.internal.consensus;

/** Sends packets to other members. */
@FunctionalInterface
interface PacketSender {
    void send(String to, Packet packet);
}
