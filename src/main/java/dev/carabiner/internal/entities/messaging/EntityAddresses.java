package dev.carabiner.internal.entities.messaging;

/** The keyed addresses at which a host listens. */
final class EntityAddresses {
    private EntityAddresses() {}

    static String forMembers(String name) {
        return "carabiner.entities/" + name;
    }

    /** Only a host that has opened its entities to clients listens here. */
    static String forClients(String name) {
        return "carabiner.entities.open/" + name;
    }

    /** Responds with the numbers of instances and of waiting messages. */
    static String forLevels(String name) {
        return "carabiner.entities.levels/" + name;
    }
}
