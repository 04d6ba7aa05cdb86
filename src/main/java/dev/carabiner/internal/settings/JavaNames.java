package dev.carabiner.internal.settings;

import java.util.regex.Pattern;

/** Names of Java packages and classes, as settings give them. */
final class JavaNames {
    static final String EXPECTED = "a package or a class, such as com.example.orders";

    private static final Pattern PART = Pattern.compile("\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*");

    private JavaNames() {}

    /** Returns the name without the {@code .}, {@code .*} or {@code .**} that people write after a package. */
    static String name(String text) {
        String name = text.replaceFirst("\\.\\*{0,2}$", "");
        for (String part : name.split("\\.", -1)) {
            if (!PART.matcher(part).matches()) {
                throw new IllegalArgumentException(text);
            }
        }
        return name;
    }
}
