package dev.carabiner.internal.cli;

import dev.carabiner.internal.base.text.DurationText;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Reads the value of a flag that takes a duration. */
final class DurationFlag {
    private DurationFlag() {}

    /** Refuses a text of another form as a mistake in the use of the command, and names the flag. */
    static Duration parse(CommandSpec command, String flag, String text) {
        try {
            return DurationText.parse(text);
        } catch (IllegalArgumentException mistake) {
            throw new ParameterException(
                    command.commandLine(), String.valueOf(mistake.getMessage()).replaceFirst("^duration", flag));
        }
    }
}
