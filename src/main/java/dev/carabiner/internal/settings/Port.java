package dev.carabiner.internal.settings;

/**
 * A TCP port to listen on.
 *
 * @param number 0 to 65535; 0 takes any free port
 * @param named whether the user set this number. If false, it is a default, and the member takes
 *     the next free port when it is in use
 */
public record Port(int number, boolean named) {
    /** The greatest port number. */
    public static final int MAX = 65_535;

    /** How many ports, from the default one on, a member tries. */
    public static final int TRIED = 20;

    public Port {
        if (number < 0 || number > MAX) {
            throw new IllegalArgumentException("port: " + number + " (expected: 0 to " + MAX + ")");
        }
    }

    /** Whether the number is 0, which means any free port. */
    public boolean isAny() {
        return number == 0;
    }

    /** Whether a member with this setting may listen on that port, other than by chance. */
    public boolean mayTake(int port) {
        return port >= number && port < number + (named ? 1 : TRIED);
    }
}
