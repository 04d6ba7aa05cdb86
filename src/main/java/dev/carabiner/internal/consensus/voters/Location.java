package dev.carabiner.internal.consensus.voters;

/**
 * Where a member runs. Each text is empty if it is not known.
 *
 * @param name the same in each incarnation of the member
 * @param zone its failure domain
 */
public record Location(String name, String host, String zone) {
    static final Location UNKNOWN = new Location("", "", "");
}
