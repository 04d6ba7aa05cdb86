package dev.carabiner.internal.consensus.voters;

/**
 * Where a member runs. Each text is empty if it is not known.
 *
 * @param name the same in each life of the member
 * @param zone what fails together with it
 */
public record Location(String name, String host, String zone) {
    static final Location UNKNOWN = new Location("", "", "");
}
