package dev.carabiner.internal.consensus.packets;

/** Sends packets to other members. */
@FunctionalInterface
public interface PacketSender {
    void send(String to, Packet packet);
}
