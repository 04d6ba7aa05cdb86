package dev.carabiner.sim.mutants;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Compiles the edits of mutants into classes, in memory. Threads that share a compiler take turns.
 * It keeps the class path open from one mutant to the next, because opening that takes longer than
 * to compile a file.
 */
final class MutantCompiler implements AutoCloseable {
    private static final Pattern TOKEN = Pattern.compile("\\w+|[^\\w\\s]");

    private final JavaCompiler compiler;
    private final StandardJavaFileManager files;

    MutantCompiler() {
        compiler = Objects.requireNonNull(
                ToolProvider.getSystemJavaCompiler(), "java: a runtime without a compiler (expected: a JDK)");
        files = compiler.getStandardFileManager(null, null, null);
    }

    /**
     * The changed classes by name.
     *
     * @throws IllegalArgumentException if an edit does not match exactly once, or the result does
     *     not compile
     */
    synchronized Map<String, byte[]> compile(Mutant mutant) {
        return compile(mutant.name(), sources(mutant));
    }

    /**
     * The changed sources by the names of their classes.
     *
     * @throws IllegalArgumentException if an edit does not match exactly once
     */
    static Map<String, String> sources(Mutant mutant) {
        Map<String, String> sources = new LinkedHashMap<>();
        for (Mutant.Edit edit : mutant.edits()) {
            String name = SourceTree.MAIN.className(edit.type());
            String source = sources.containsKey(name) ? sources.get(name) : SourceTree.MAIN.read(edit.type());
            sources.put(name, apply(mutant, edit, source));
        }
        return sources;
    }

    private static String apply(Mutant mutant, Mutant.Edit edit, String source) {
        Matcher found = pattern(edit.find()).matcher(source);
        if (!found.find()) {
            throw new IllegalArgumentException(
                    mutant.name() + ": not found in " + edit.type() + ", which has changed since: " + edit.find());
        }
        String mutated = source.substring(0, found.start()) + edit.replacement() + source.substring(found.end());
        if (found.find()) {
            throw new IllegalArgumentException(mutant.name() + ": found twice in " + edit.type() + ": " + edit.find());
        }
        return mutated;
    }

    /** Matches the same tokens, whatever the layout. */
    private static Pattern pattern(String find) {
        return Pattern.compile(TOKEN.matcher(find)
                .results()
                .map(token -> Pattern.quote(token.group()))
                .collect(Collectors.joining("\\s*")));
    }

    private Map<String, byte[]> compile(String name, Map<String, String> sources) {
        Map<String, ByteArrayOutputStream> classes = new HashMap<>();
        List<JavaFileObject> units = new ArrayList<>();
        sources.forEach((type, text) -> units.add(new Source(type, text)));
        StringWriter complaints = new StringWriter();
        List<String> options =
                List.of("-proc:none", "-implicit:none", "-nowarn", "-classpath", System.getProperty("java.class.path"));
        if (!compiler.getTask(complaints, new InMemory(files, classes), null, options, null, units)
                .call()) {
            throw new IllegalArgumentException(name + " does not compile: " + complaints);
        }
        Map<String, byte[]> bytes = new HashMap<>();
        classes.forEach((type, out) -> bytes.put(type, out.toByteArray()));
        return bytes;
    }

    @Override
    public void close() {
        try {
            files.close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(String type, String text) {
            super(URI.create("mutant:///" + type.replace('.', '/') + ".java"), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }

    private static final class InMemory extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, ByteArrayOutputStream> classes;

        InMemory(JavaFileManager files, Map<String, ByteArrayOutputStream> classes) {
            super(files);
            this.classes = classes;
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String type, JavaFileObject.Kind kind, FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("mutant:///" + type.replace('.', '/') + ".class"), kind) {
                @Override
                public OutputStream openOutputStream() {
                    ByteArrayOutputStream out = new ByteArrayOutputStream();
                    classes.put(type, out);
                    return out;
                }
            };
        }
    }
}
