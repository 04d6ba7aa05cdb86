package dev.carabiner.spring;

import dev.carabiner.internal.base.text.FileText;
import dev.carabiner.internal.base.text.PemBlock;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Function;
import org.springframework.boot.io.ApplicationResourceLoader;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.core.io.ResourceLoader;
import org.springframework.util.ClassUtils;

/** A property that has PEM text, or the path or {@code classpath:} location of a PEM file. */
record PemProperty(String name, String value, ResourceLoader resources) {
    /** Keeps the class loader of this thread, because a thread of the client reads the file again. */
    PemProperty(String name, String value) {
        this(name, value, ApplicationResourceLoader.get(ClassUtils.getDefaultClassLoader()));
    }

    Buffer readCertificates() {
        return read("a certificate", PemContent::getCertificates);
    }

    Buffer readKey() {
        return read("an unencrypted private key", PemContent::getPrivateKey);
    }

    private Buffer read(String wanted, Function<PemContent, ?> parse) {
        try {
            String text = PemBlock.beginsIn(value) ? value : readFile();
            var _ = parse.apply(PemContent.of(text));
            return Buffer.buffer(text);
        } catch (IOException | IllegalStateException | IllegalArgumentException unusable) {
            // A key in another encoding would be taken for a path, so neither it nor the cause is shown.
            String shown = name.equals("cacert") && !PemBlock.beginsIn(value) ? value : "(not shown)";
            throw new IllegalArgumentException(ClientProperties.PREFIX + "." + name + ": " + shown
                    + " (expected: the path or classpath: location of a readable PEM file with " + wanted
                    + ", of at most 1MiB)"
                    + (unusable instanceof IOException
                            ? ": " + unusable.getClass().getSimpleName()
                            : ""));
        }
    }

    private String readFile() throws IOException {
        try (InputStream file = resources.getResource(value.strip()).getInputStream()) {
            return FileText.read(file).text();
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
