package dev.carabiner.internal.base.text;

import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One block of PEM text.
 *
 * @param type the label after BEGIN
 * @param body the text between BEGIN and END
 */
public record PemBlock(String type, String body) {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----([^-]*+(?:-(?!----)[^-]*+)*+)-----END \\1-----");

    /** Returns the complete blocks. Text around them is skipped, because {@code openssl} writes some there. */
    public static List<PemBlock> all(String text) {
        return BLOCK.matcher(text)
                .results()
                .map(block -> new PemBlock(block.group(1), block.group(2)))
                .toList();
    }

    /** Whether a setting has PEM itself, and not the location of a file. */
    public static boolean beginsIn(String setting) {
        return setting.contains("-----BEGIN ");
    }

    /** Returns a block in its written form. */
    public static String text(String type, byte[] bytes) {
        return "-----BEGIN " + type + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes) + "\n-----END " + type
                + "-----\n";
    }

    /** Decodes the body, or throws an {@link IllegalArgumentException} if it is not base64. */
    public byte[] bytes() {
        return Base64.getMimeDecoder().decode(body);
    }

    /** Whether the block has the header that marks an encrypted key in the traditional form. */
    public boolean isEncrypted() {
        return body.contains("Proc-Type: 4,ENCRYPTED");
    }

    /** Leaves out the body, which may be a private key. */
    @Override
    public String toString() {
        return type;
    }
}
