package dev.carabiner.internal.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.TestAuthority;
import dev.carabiner.TestAuthority.Leaf;
import dev.carabiner.TestAuthority.Wish;
import dev.carabiner.internal.settings.PemFile;
import dev.carabiner.internal.settings.TlsFiles;
import dev.carabiner.internal.settings.TlsIdentity;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerCertificatesTest {
    private static final TestAuthority MEMBERS = TestAuthority.named("members");
    private static final TestAuthority OTHERS = TestAuthority.named("others");
    private static final Leaf OWN = MEMBERS.leaf("own");

    private static PeerCertificates admitting(String... admitted) {
        PemFile file = new PemFile("cluster.tls.ca", Path.of("unread.pem"));
        TlsIdentity identity = new TlsFiles(file, file, Optional.of(file))
                .parse(List.of(bytes(OWN.certificate()), bytes(OWN.key()), bytes(MEMBERS.pem())));
        return PeerCertificates.acceptedBy(identity).admitting(List.of(admitted));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static List<X509Certificate> chain(Leaf leaf) throws Exception {
        return List.of((X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(bytes(leaf.certificate()))));
    }

    private static List<X509Certificate> valid(String... names) throws Exception {
        return chain(MEMBERS.leaf("x", Wish.USUAL, names));
    }

    @ParameterizedTest
    @CsvSource({
        "a, a, true",
        "A.Example.org, a.example.ORG, true",
        "a, b, false",
        "a.example.org, a, false",
        "10.0.0.1:5901, 10.0.0.1, true",
        "host.example.org:5901, host.example.org, true",
        "10.0.0.1:5901, 10.0.0.2, false",
        "[::1]:5901, 0:0:0:0:0:0:0:1, true",
        "[fe80::1]:5901, fe80::2, false",
        "::1, 0::1, true",
        "a.example.org, *.example.org, true",
        "a.b.example.org, *.example.org, false",
        "example.org, *.example.org, false",
        ".example.org, *.example.org, false",
        "10.0.0.1, *.0.0.1, false",
        "a, *, false",
        "*, a, false",
    })
    void refusal_name_mustBeInTheCertificate(String member, String certified, boolean accepted) throws Exception {
        assertThat(admitting("*").refusal(member, valid(certified)).isEmpty()).isEqualTo(accepted);
    }

    @Test
    void refusal_saysWhatTheCertificateIsForAndWhatWasExpected() throws Exception {
        PeerCertificates judge = admitting("10.0.0.1", "worker");

        assertThat(judge.refusal("b", valid("a", "10.0.0.1")))
                .contains("a certificate for a, 10.0.0.1 (expected: one for b, the name of the member)");
        assertThat(judge.refusal("a", valid("a", "10.0.0.2")))
                .contains("a certificate for a, 10.0.0.2 (expected: one for a host in cluster.join or a name in"
                        + " cluster.tls.names: 10.0.0.1, worker)");
        assertThat(judge.refusal("a", valid()))
                .hasValueSatisfying(text -> assertThat(text).startsWith("a certificate for no name (expected: "));
        assertThat(judge.refusal("a", List.of()))
                .hasValueSatisfying(text -> assertThat(text).startsWith("no certificate (expected: "));
        assertThat(judge.refusal("g", valid("a", "b", "c", "d", "e", "f", "h")))
                .hasValueSatisfying(text -> assertThat(text).contains("for a, b, c, d, e and 2 more (expected"));
    }

    @Test
    void refusal_hostOrNameThatIsAdmitted_isNone() throws Exception {
        PeerCertificates judge = admitting("a.example.org", "worker", "::1");

        assertThat(judge.refusal("x", valid("x", "a.example.org"))).isEmpty();
        assertThat(judge.refusal("x", valid("x", "*.example.org"))).isEmpty();
        assertThat(judge.refusal("worker", valid("worker"))).isEmpty();
        assertThat(judge.refusal("[0::1]:1", valid("::1"))).isEmpty();
        assertThat(judge.refusal("workers", valid("workers"))).isPresent();
    }

    @Test
    void refusal_certificateOfAnotherAuthorityOrOutOfDate_isRefused() throws Exception {
        PeerCertificates judge = admitting("*");

        assertThat(judge.refusal("a", chain(OTHERS.leaf("a", Wish.USUAL, "a"))))
                .contains("a certificate of CN=others (expected: a valid one from a CA in cluster.tls.ca)");
        assertThat(judge.refusal("a", chain(MEMBERS.leaf("a", Wish.USUAL.validFor(Duration.ofDays(-1)), "a"))))
                .isPresent();
    }
}
