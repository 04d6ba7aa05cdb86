package dev.carabiner.internal.tools.ca;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStore.PasswordProtection;
import java.security.KeyStore.PrivateKeyEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Makes keys with certificates by running the JDK's {@code keytool}: the JDK has no API for it. */
final class Keytool {
    private static final String PASSWORD_VARIABLE = "KEYTOOL_PASSWORD";
    private static final String ALIAS = "new";
    /** Certificates begin an hour ago, for hosts whose clocks are behind. */
    private static final String FLAGS = "-J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -groupname secp256r1"
            + " -startdate -1H -alias " + ALIAS + " -storetype PKCS12 -storepass:env " + PASSWORD_VARIABLE;

    /** Stretching a random password adds no safety, and would take a third of the time. */
    private static final List<String> ROUNDS = List.of(
            "keystore.pkcs12.keyPbeIterationCount",
            "keystore.pkcs12.certPbeIterationCount",
            "keystore.pkcs12.macIterationCount");

    private Keytool() {}

    /**
     * Runs {@code keytool -genkeypair} on a temporary key store. Its password is random and only in
     * memory, so a store that a killed run leaves behind is of no use to anybody.
     *
     * @param signers the keys that {@code -signer} may name
     */
    static PrivateKeyEntry generate(Map<String, PrivateKeyEntry> signers, List<String> flags)
            throws IOException, GeneralSecurityException, InterruptedException {
        String password = UUID.randomUUID().toString();
        PasswordProtection protection = new PasswordProtection(password.toCharArray());
        ROUNDS.forEach(property -> System.setProperty(property, "1"));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (Map.Entry<String, PrivateKeyEntry> signer : signers.entrySet()) {
            store.setEntry(signer.getKey(), signer.getValue(), protection);
        }
        Path file = Files.createTempFile("carabiner", ".p12");
        try {
            try (OutputStream out = Files.newOutputStream(file)) {
                store.store(out, password.toCharArray());
            }
            run(file, password, flags);
            return (PrivateKeyEntry)
                    KeyStore.getInstance(file.toFile(), password.toCharArray()).getEntry(ALIAS, protection);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private static void run(Path store, String password, List<String> flags) throws IOException, InterruptedException {
        Path program = Path.of(System.getProperty("java.home"), "bin", "keytool");
        List<String> command = new ArrayList<>(List.of(program.toString(), "-keystore", store.toString()));
        ROUNDS.forEach(property -> command.add("-J-D" + property + "=1"));
        command.addAll(List.of(FLAGS.split(" ")));
        command.addAll(flags);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put(PASSWORD_VARIABLE, password);
        Process process = builder.start();
        process.getOutputStream().close(); // A question then fails, and does not wait for ever.
        String output = new String(process.getInputStream().readAllBytes(), Charset.defaultCharset());
        if (process.waitFor() != 0) {
            throw new IOException(program + ": " + output.strip().replaceAll("\\s+", " "));
        }
    }
}
