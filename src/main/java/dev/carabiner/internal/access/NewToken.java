package dev.carabiner.internal.access;

import dev.carabiner.internal.base.text.FileText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A new API token: the secret for its user, and the entry for the members' token file. */
public final class NewToken {
    private final String token;
    private final TokenEntry entry;

    private NewToken(String token, TokenEntry entry) {
        this.token = token;
        this.entry = entry;
    }

    /**
     * Generates a token.
     *
     * @throws IllegalArgumentException if the subject or a scope cannot be used; the message says
     *     what was expected
     */
    public static NewToken of(String subject, List<String> scopes, Optional<Instant> expires) {
        if (scopes.isEmpty()) {
            throw new IllegalArgumentException("scope: none (expected: at least one of " + Scope.EXPECTED + ")");
        }
        String token = ApiToken.generate(new SecureRandom());
        Scopes granted = new Scopes(
                scopes.stream().map(Scope::requireLiteral).map(TokenFile::scope).toList());
        return new NewToken(
                token, new TokenEntry(Subject.requireOutside(subject), ApiToken.hash(token), granted, expires));
    }

    /** The secret. It is not stored anywhere. */
    public String token() {
        return token;
    }

    /** The entry for the list {@code tokens}, as YAML, ending with a line break. */
    public String yaml() {
        return TokenFileEdit.block(entry, 2);
    }

    /**
     * Adds the entry to a token file, or creates that file. Keeps its comments and layout. Leaves a
     * file alone that members could not use with the new entry.
     *
     * @throws IllegalArgumentException if the file is of another form; the message names the line
     * @throws IOException if the file cannot be read or written
     */
    public void addTo(Path file) throws IOException {
        // Edit in place: a container that has mounted the file would not see a replacement.
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            // The file lock makes concurrent token commands take turns. It covers a byte beyond the
            // content, because Windows would not let members read a locked range.
            var _ = channel.lock(Long.MAX_VALUE - 1, 1, false);
            FileText text = FileText.read(Channels.newInputStream(channel));
            byte[] before = text.bytes();
            byte[] after = TokenFileEdit.add(text, entry).bytes();
            if (after.length > FileText.BYTES_LIMIT) {
                throw new IllegalArgumentException(
                        "too large (expected: at most " + FileText.BYTES_LIMIT + " bytes, with the new entry)");
            }
            // The file only grows, and in one write: members may read it at any moment.
            int same = Arrays.mismatch(before, after);
            channel.position(same);
            for (ByteBuffer rest = ByteBuffer.wrap(after, same, after.length - same); rest.hasRemaining(); ) {
                channel.write(rest);
            }
        }
    }
}
