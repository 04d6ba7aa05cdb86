package dev.carabiner.internal.lock.messages;

/** Sends a message of the lock service to a member, which may be this one. {@code LockMember} provides it. */
@FunctionalInterface
public interface MemberSender {
    void send(String memberId, MemberMessage message);
}
