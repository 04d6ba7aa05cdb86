package dev.carabiner.internal.base.text;

/** A section of the manual's page Upgrading. It prints as the last sentence of a refusal. */
public enum UpgradeStep {
    MEMORY("Voters in memory"),
    AUTO("Auto with directories"),
    DISCOVERY("Voters that Hazelcast finds"),
    MAPS("Nodes beside maps with settings"),
    REMOTE("Remote mode without discovery");

    private final String title;

    UpgradeStep(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    @Override
    public String toString() {
        return ". After an upgrade, see \"" + title + "\" in Upgrading";
    }
}
