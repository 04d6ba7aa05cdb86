package dev.carabiner.internal.cli;

import dev.carabiner.internal.cli.terminal.TextTable;
import java.util.List;
import java.util.Optional;
import java.util.Stack;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Tells the command of {@code carabiner lock} from its flags: all words from the command's first on belong to it. */
final class JobWords implements IParameterConsumer {
    private static final String END_OF_FLAGS = "--";

    @Override
    @SuppressWarnings("JdkObsolete") // The type is picocli's.
    public void consumeParameters(Stack<String> rest, ArgSpec words, CommandSpec lock) {
        var _ = words.setValue(List.copyOf(rest.reversed()));
        rest.clear();
    }

    /** Refuses a call that could mean two things, as when a variable for the name or the command is not set. */
    static void check(CommandSpec lock, String name, List<String> words) {
        List<String> all = lock.commandLine().getParseResult().originalArgs();
        List<String> before = all.subList(0, all.size() - words.size());
        if (!before.contains(END_OF_FLAGS)) {
            Optional<String> flag =
                    words.stream().filter(word -> isFlagOf(lock, word)).findFirst();
            if (flag.isPresent()) {
                // Without its value, which may be a credential.
                throw new ParameterException(
                        lock.commandLine(),
                        withoutValue(flag.get()) + ": could be meant for lock or for "
                                + TextTable.printable(words.getFirst())
                                + " (expected: the flags of lock, then --, then the command)");
            }
        } else if (!before.getLast().equals(END_OF_FLAGS)) {
            if (!name.startsWith("-")) {
                throw new ParameterException(
                        lock.commandLine(), "NAME: missing (expected: before --, unless it begins with a dash)");
            }
        } else if (words.isEmpty()) {
            throw new ParameterException(
                    lock.commandLine(),
                    LockRunCommand.COMMAND + ": missing (expected: after --; to only hold the lock, leave out --)");
        }
    }

    private static boolean isFlagOf(CommandSpec lock, String word) {
        return word.equals(END_OF_FLAGS) || lock.optionsMap().containsKey(withoutValue(word));
    }

    private static String withoutValue(String word) {
        return word.matches("-E\\d+") ? "-E" : word.split("=", 2)[0];
    }
}
