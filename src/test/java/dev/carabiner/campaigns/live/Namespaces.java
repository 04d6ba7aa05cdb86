package dev.carabiner.campaigns.live;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives each member a network namespace of its own. A bridge joins the namespaces; clients use the
 * address of the bridge. Connections are cut by blackhole routes, each of which drops one
 * direction, and by taking a link down. All names carry the id of this process.
 */
final class Namespaces implements Network {
    private static final Pattern NAME = Pattern.compile("carabiner-(\\d+)-m\\d+");
    /** The bridge, and our ends of the links. */
    private static final Pattern LINK = Pattern.compile("cb(\\d+)(?:m\\d+)?");

    private static final String ADD_RULE = "add table ip firewall;"
            + " add chain ip firewall arrivals { type filter hook input priority 0; };"
            + " add rule ip firewall arrivals iifname eth0 ";

    private final long pid = ProcessHandle.current().pid();
    private final String bridge = "cb" + pid;
    private final String subnet;
    private final Deque<Runnable> undo = new ArrayDeque<>();
    private int members;
    private boolean closed;

    private Namespaces(String subnet) {
        this.subnet = subnet;
    }

    /**
     * Makes the namespaces, after removing what killed runs have left.
     *
     * @throws RuntimeException if that is not allowed here; nothing is left behind then
     */
    static Namespaces make(int members) {
        sweep();
        Namespaces made = new Namespaces(freeSubnet());
        try {
            made.build(members);
        } catch (RuntimeException notAllowed) {
            made.close();
            throw notAllowed;
        }
        return made;
    }

    private void build(int count) {
        Command.run("ip", "link", "add", bridge, "type", "bridge");
        Command.run("ip", "address", "add", subnet + "254/24", "dev", bridge);
        Command.run("ip", "link", "set", bridge, "up");
        while (members < count) {
            add();
        }
    }

    /** Makes one more namespace, with an address that none had before, and returns its number. */
    @CanIgnoreReturnValue
    synchronized int add() {
        if (closed) {
            throw new IllegalStateException("namespaces: closed");
        }
        int member = members++;
        String end = bridge + "m" + member;
        Command.run("ip", "netns", "add", name(member));
        Command.run("ip", "link", "add", end, "type", "veth", "peer", "name", "eth0", "netns", name(member));
        Command.run("ip", "link", "set", end, "master", bridge, "up");
        Command.run("ip", "-n", name(member), "address", "add", host(member) + "/24", "dev", "eth0");
        Command.run("ip", "-n", name(member), "link", "set", "lo", "up");
        Command.run("ip", "-n", name(member), "link", "set", "eth0", "up");
        return member;
    }

    private static String freeSubnet() {
        String routes = Command.run("ip", "-4", "route", "show", "table", "all");
        for (int third = 1; third < 255; third++) {
            String subnet = "10.213." + third + ".";
            if (!routes.contains(subnet)) {
                return subnet;
            }
        }
        throw new IllegalStateException("no free subnet in 10.213.0.0/16");
    }

    private String name(int member) {
        return "carabiner-" + pid + "-m" + member;
    }

    @Override
    public String host(int member) {
        return subnet + (member + 1);
    }

    @Override
    public List<String> prefix(int member) {
        return List.of("ip", "netns", "exec", name(member)); // It replaces itself, so the process id is the member's.
    }

    @Override
    public boolean canCut() {
        return true;
    }

    @Override
    public void cut(int from, int to) {
        Command.run("ip", "-n", name(from), "route", "add", "blackhole", host(to) + "/32");
        undo.push(() -> Command.run("ip", "-n", name(from), "route", "del", "blackhole", host(to) + "/32"));
    }

    @Override
    public boolean canLose() {
        return Command.attempt("ip", "netns", "exec", name(0), "nft", "--check", ADD_RULE + lossRule(1, 1))
                .succeeded();
    }

    @Override
    public void lose(int from, int to, int percent) {
        filter(to, lossRule(from, percent));
    }

    /** The receiver drops the packets, because the sender's TCP would learn of a drop at once. */
    private String lossRule(int from, int percent) {
        return "ip saddr " + host(from) + " numgen random mod 100 < " + percent + " drop";
    }

    /** Applies a rule of {@code nft} to the packets that arrive at a member, until {@link #heal}. */
    void filter(int member, String rule) {
        Command.run("ip", "netns", "exec", name(member), "nft", ADD_RULE + rule);
        undo.push(() -> Command.run("ip", "netns", "exec", name(member), "nft", "flush table ip firewall"));
    }

    @Override
    public void unplug(int member) {
        Command.run("ip", "-n", name(member), "link", "set", "eth0", "down");
        undo.push(() -> Command.run("ip", "-n", name(member), "link", "set", "eth0", "up"));
    }

    @Override
    public void heal() {
        while (!undo.isEmpty()) {
            undo.pop().run();
        }
    }

    @Override
    public String description() {
        return "network namespaces on " + subnet + "0/24, joined by a bridge";
    }

    /** Removes the namespaces; the members must have ended before. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            remove(this::isOurs);
        }
    }

    private boolean isOurs(long owner) {
        return owner == pid;
    }

    private static void sweep() {
        remove(owner -> ProcessHandle.of(owner).isEmpty());
    }

    private static void remove(Predicate<Long> owners) {
        for (String name : matching(NAME, Command.attempt("ip", "netns", "list"), owners)) {
            // The owner of the namespace started every process that still runs in it.
            Command.attempt("ip", "netns", "pids", name)
                    .text()
                    .lines()
                    .filter(line -> line.matches("\\d+"))
                    .forEach(id -> ProcessHandle.of(Long.parseLong(id)).ifPresent(ProcessHandle::destroyForcibly));
            Command.attempt("ip", "netns", "delete", name);
        }
        // Remove the links too: as long as any process in it lives, a namespace without a name
        // lives on with its links.
        for (String name : matching(LINK, Command.attempt("ip", "-o", "link", "show"), owners)) {
            Command.attempt("ip", "link", "delete", name);
        }
    }

    /** The words of a listing that match this pattern and carry the id of such a process. */
    private static Set<String> matching(Pattern form, Command.Result listing, Predicate<Long> owners) {
        Set<String> names = new LinkedHashSet<>();
        if (listing.succeeded()) {
            for (String word : listing.text().split("[\\s:@]+", -1)) {
                Matcher matcher = form.matcher(word);
                if (matcher.matches() && owners.test(Long.parseLong(matcher.group(1)))) {
                    names.add(word);
                }
            }
        }
        return names;
    }
}
