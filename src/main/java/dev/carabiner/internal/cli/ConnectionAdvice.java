package dev.carabiner.internal.cli;

import dev.carabiner.ErrorCode;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.internal.cli.terminal.Terminal;
import java.util.concurrent.ExecutionException;

/**
 * Explains a failure to connect in the terms of the command line. The client knows no flags, and
 * passes on only the text of a failed handshake.
 */
final class ConnectionAdvice {
    private ConnectionAdvice() {}

    /** Returns the message of the failure, with the flag or variable that may cure it. */
    static String explain(ExecutionException failure, ClientOptions options) {
        String code = ConnectedCommand.code(failure).orElse("");
        if (code.equals(ErrorCode.UNAUTHENTICATED.label())
                && options.credential().isEmpty()) {
            return ClientFlags.CREDENTIAL_VARIABLE
                    + ": not set (expected: an API token or JWT, because the member requires one)";
        }
        String reason = Terminal.reason(failure);
        return code.equals(ErrorCode.UNAVAILABLE.label()) ? reason + advice(reason, options) : reason;
    }

    private static String advice(String reason, ClientOptions options) {
        if (reason.matches("(?s).*(?:valid certification path|does not chain|Signature does not match).*")) {
            return "; name the CA of the member's certificate with --cacert or CARABINER_CACERT";
        }
        if (!reason.matches(
                "(?s).*(?:closed while handshake|Connection reset|bad_certificate|certificate_required).*")) {
            return "";
        }
        if (options.addresses().stream().anyMatch(url -> url.getScheme().matches("(?i)http|ws"))) {
            return "; if the member uses TLS, begin its URL with https://";
        }
        return "; if the member requires a client certificate, name one that it accepts with --cert and --key";
    }
}
