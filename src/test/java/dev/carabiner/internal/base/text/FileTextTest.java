package dev.carabiner.internal.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileTextTest {
    private static final String TEXT = "# Zürich 🔒\r\nzone: a\r\n";

    @ParameterizedTest
    @CsvSource({"UTF-8, ''", "UTF-8, '\ufeff'", "UTF-16LE, '\ufeff'", "UTF-16BE, '\ufeff'"})
    void of_utf8OrWithAMark_givesTheTextAndKeepsTheEncoding(Charset charset, String mark) {
        FileText file = FileText.of((mark + TEXT).getBytes(charset));

        assertThat(file.text()).isEqualTo(TEXT);
        assertThat(FileText.of(mark.getBytes(charset)).text()).isEmpty();
        assertThat(file.replace(19, 20, "ä").bytes()).isEqualTo((mark + TEXT.replace(": a", ": ä")).getBytes(charset));
    }

    @Test
    void replace_besideBytesOfAnotherEncoding_keepsThem() {
        FileText file = FileText.of("# Zürich\na # Köln".getBytes(StandardCharsets.ISO_8859_1));

        assertThat(file.text()).isEqualTo("# Z\ufffdrich\na # K\ufffdln");
        assertThat(file.replace(9, 10, "bc").bytes())
                .isEqualTo("# Zürich\nbc # Köln".getBytes(StandardCharsets.ISO_8859_1));
    }
}
