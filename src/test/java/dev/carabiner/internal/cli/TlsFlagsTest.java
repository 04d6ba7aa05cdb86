package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class TlsFlagsTest {
    @Test
    void words_repeatTheGivenFlagsForAShell() {
        TlsFlags flags = CommandLine.populateCommand(new TlsFlags(), "--cert", "my own.pem", "--cacert", "ca.pem");

        assertThat(flags.words()).isEqualTo(" --cacert ca.pem --cert 'my own.pem'");
    }
}
