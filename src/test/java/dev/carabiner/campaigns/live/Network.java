package dev.carabiner.campaigns.live;

import java.util.List;

/**
 * The network between the members, which are numbered from 0, and the cuts that it allows. Clients
 * reach every member whatever connections are cut.
 */
interface Network extends AutoCloseable {
    /** The address of a member. */
    String host(int member);

    /** The words to put before the command that starts a member. */
    List<String> prefix(int member);

    /** Whether connections can be cut at all. */
    boolean canCut();

    /** Drops everything that one member sends to another. */
    void cut(int from, int to);

    /** Whether a share of the packets can be dropped. */
    boolean canLose();

    /** Drops this share of the packets that one member sends to another, at random. */
    void lose(int from, int to, int percent);

    /** Takes a member off the network, so that its clients do not reach it either. */
    void unplug(int member);

    /** Undoes all cuts and losses. */
    void heal();

    /** One line for people. */
    String description();

    @Override
    void close();
}
