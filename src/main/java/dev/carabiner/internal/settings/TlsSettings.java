package dev.carabiner.internal.settings;

import java.util.List;
import java.util.Optional;

/**
 * Reads the TLS files of an endpoint, and checks that files which belong together are all named.
 */
final class TlsSettings {
    private static final String MEMBER_EXPECTED = "the name or host of a member without a port, or * for any";

    private TlsSettings() {}

    static Optional<TlsFiles> http(Settings settings) {
        return files(
                settings,
                List.of(OptionKey.HTTP_TLS_CERTIFICATE, OptionKey.HTTP_TLS_KEY),
                OptionKey.HTTP_TLS_CLIENT_CA);
    }

    static Optional<TlsFiles> cluster(Settings settings) {
        return files(
                settings,
                List.of(OptionKey.CLUSTER_TLS_CERTIFICATE, OptionKey.CLUSTER_TLS_KEY, OptionKey.CLUSTER_TLS_CA),
                OptionKey.CLUSTER_TLS_CA);
    }

    /** Returns the names of members that are admitted besides those in {@code cluster.join}. */
    static List<String> clusterNames(Settings settings) {
        List<String> names =
                settings.entries(OptionKey.CLUSTER_TLS_NAMES, 100, TlsSettings::memberName, MEMBER_EXPECTED);
        if (!names.isEmpty() && cluster(settings).isEmpty()) {
            throw settings.refused(OptionKey.CLUSTER_TLS_NAMES, "none without cluster.tls.certificate");
        }
        return names;
    }

    private static String memberName(String text) {
        boolean printable = text.chars().allMatch(unit -> unit > 0x20 && unit < 0x7f);
        // A wildcard within a name would be one of certificates, which this list does not have.
        if (text.isEmpty()
                || text.length() > 253
                || !printable
                || text.matches("[^:]+:\\d+|\\[.*")
                || (text.contains("*") && !text.equals("*"))) {
            throw new IllegalArgumentException("name: " + text + " (expected: " + MEMBER_EXPECTED + ")");
        }
        return text;
    }

    /**
     * @param required certificate and key first. Either all of these are set, or none, and then
     *     {@code authorities} is not set either
     */
    private static Optional<TlsFiles> files(Settings settings, List<OptionKey> required, OptionKey authorities) {
        Optional<PemFile> accepted = settings.pemFile(authorities);
        List<Optional<PemFile>> files = required.stream().map(settings::pemFile).toList();
        if (accepted.isEmpty() && files.stream().allMatch(Optional::isEmpty)) {
            return Optional.empty();
        }
        for (int i = 0; i < files.size(); i++) {
            if (files.get(i).isEmpty()) {
                throw settings.refused(
                        required.get(i),
                        "a file, as "
                                + String.join(
                                        " and ",
                                        required.stream().map(OptionKey::path).toList()) + " must be set together");
            }
        }
        return Optional.of(new TlsFiles(files.get(0).orElseThrow(), files.get(1).orElseThrow(), accepted));
    }
}
