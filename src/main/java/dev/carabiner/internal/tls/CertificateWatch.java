package dev.carabiner.internal.tls;

import dev.carabiner.internal.base.text.FileText;
import dev.carabiner.internal.protocol.CertificateDocument;
import dev.carabiner.internal.settings.PemFile;
import dev.carabiner.internal.settings.TlsFiles;
import dev.carabiner.internal.settings.TlsIdentity;
import dev.carabiner.internal.vertx.FilesInUse;
import dev.carabiner.internal.vertx.UnusableFiles;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Watches the certificate files, and uses new certificates for connections opened after the change.
 * If the files cannot be used, for example because one is half written or a key belongs to another
 * certificate, the old certificates stay in use, and the log says so once. The same files are
 * judged again each time, because a certificate may arrive before it is valid.
 *
 * <p>Reads the whole files every few seconds, off the event loop. File times are not enough where
 * the directory behind the files is swapped, as Kubernetes does.
 */
public final class CertificateWatch {
    private static final System.Logger LOG = System.getLogger(CertificateWatch.class.getName());
    private static final Duration WARNING_INTERVAL = Duration.ofDays(1);

    /** A bundle may have hundreds of CAs. Those that end first matter. */
    private static final int PUBLISHED_LIMIT = 20;

    private final Vertx vertx;
    private final UnusableFiles unusableFiles;
    private final TlsFiles files;
    private final Function<TlsIdentity, Future<?>> user;

    // Owned by the event loop that calls {@link #tick}.
    private TlsIdentity identity;
    private List<byte[]> taken = List.of();
    private Optional<String> problem = Optional.empty();
    private Optional<Instant> reminded = Optional.empty();
    private boolean looking;

    /**
     * @param identity the contents of the files that are in use now
     * @param user starts to use an identity; its future tells whether that worked
     */
    public CertificateWatch(Vertx vertx, TlsFiles files, TlsIdentity identity, Function<TlsIdentity, Future<?>> user) {
        this.vertx = vertx;
        this.unusableFiles = UnusableFiles.of(vertx);
        this.files = files;
        this.identity = identity;
        this.user = user;
        publish();
    }

    private void publish() {
        publish(files.certificate(), identity.chain());
        files.authorities().ifPresent(file -> publish(file, identity.authorities()));
    }

    private void publish(PemFile file, List<X509Certificate> certificates) {
        List<JsonObject> documents = certificates.stream()
                .distinct()
                .sorted(Comparator.comparing(X509Certificate::getNotAfter))
                .limit(PUBLISHED_LIMIT)
                .map(certificate ->
                        CertificateDocument.of(file.key(), certificate).toJson())
                .toList();
        new FilesInUse(vertx).setCertificates(file.key(), new JsonArray(documents));
    }

    /** Checks the files, unless the previous check is still running. Call it on one event loop. */
    public void tick() {
        remind(Instant.now()); // Certificates end by the wall clock.
        if (looking) {
            return;
        }
        looking = true;
        vertx.executeBlocking(
                        () -> files.all().stream().map(CertificateWatch::read).toList(), false)
                .compose(this::take)
                .onSuccess(changed -> recover())
                .onFailure(this::tell)
                .onComplete(done -> looking = false);
    }

    private static byte[] read(PemFile file) {
        try {
            return FileText.read(file.path()).bytes();
        } catch (IOException gone) {
            throw file.unreadable(gone);
        } catch (IllegalArgumentException unfit) {
            throw new IllegalArgumentException(file.key() + ": " + file.path() + ": " + unfit.getMessage(), unfit);
        }
    }

    private Future<?> take(List<byte[]> contents) {
        return isTaken(contents)
                ? Future.succeededFuture()
                : vertx.executeBlocking(() -> files.parse(contents), false)
                        .compose(this::use)
                        .map(_ -> taken = contents);
    }

    private Future<?> use(TlsIdentity fresh) {
        if (fresh.isSameAs(identity)) {
            return Future.succeededFuture();
        }
        return user.apply(fresh).compose(used -> {
            identity = fresh;
            publish();
            reminded = Optional.empty();
            LOG.log(Level.INFO, "new certificate in use: {0}", fresh);
            return Future.succeededFuture();
        });
    }

    private boolean isTaken(List<byte[]> contents) {
        if (taken.size() != contents.size()) {
            return false;
        }
        for (int i = 0; i < contents.size(); i++) {
            if (!Arrays.equals(taken.get(i), contents.get(i))) {
                return false;
            }
        }
        return true;
    }

    private void recover() {
        problem.map(this::settingOf).ifPresent(unusableFiles::remove);
        problem = Optional.empty();
    }

    /** A message begins with the setting whose file is at fault, if one is. */
    private String settingOf(String message) {
        return files.all().stream()
                .map(PemFile::key)
                .filter(key -> message.startsWith(key + ":"))
                .findFirst()
                .orElse(files.certificate().key());
    }

    private void tell(Throwable cause) {
        String text = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        if (!problem.equals(Optional.of(text))) {
            recover();
            problem = Optional.of(text);
            unusableFiles.add(settingOf(text));
            LOG.log(Level.WARNING, "{0}; keeping the current certificate: {1}", text, identity);
        }
    }

    private void remind(Instant now) {
        boolean due = reminded.map(last -> Duration.between(last, now).compareTo(WARNING_INTERVAL) > 0)
                .orElse(true);
        if (due && identity.endsSoon(now)) {
            reminded = Optional.of(now);
            LOG.log(
                    Level.WARNING,
                    "{0}: the certificate has expired or expires soon: {1}",
                    files.certificate().path(),
                    identity);
        }
    }
}
