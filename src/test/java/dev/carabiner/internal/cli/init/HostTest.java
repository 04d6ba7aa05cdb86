package dev.carabiner.internal.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostTest {
    @ParameterizedTest
    @CsvSource({
        "a=10.0.0.1, a, 10.0.0.1:1",
        "10.0.0.1, 10.0.0.1, 10.0.0.1:1",
        "Node-1=DB.Example.org, Node-1, db.example.org:1",
        "1st.example.org, 1st.example.org, 1st.example.org:1",
        "1=localhost, 1, localhost:1",
        "a=FD00:0:0::01, a, [fd00::1]:1",
        "a=[fd00::1], a, [fd00::1]:1",
        "fd00::1, fd00::1, [fd00::1]:1"
    })
    void parse_nameOrAddress_hasOneSpelling(String text, String name, String withPort) {
        assertThat(Host.parse(text).name()).isEqualTo(name);
        assertThat(Host.parse(text).at(1)).isEqualTo(withPort);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "10.0.0.256",
                "10.0.1",
                "010.0.0.1",
                "7",
                "0.0.0.0",
                "::",
                "224.0.0.1",
                "10.0.0.1:5901",
                "[::1]:80",
                "fe80::1%eth0",
                "fd00:::1",
                "https://x",
                "x,y",
                "x y",
                "x_y",
                "-x",
                "x.",
                "*.x",
                "bücher",
                "x\n",
                "b=c"
            })
    void parse_badAddress_isRefused(String address) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Host.parse("a=" + address))
                .withMessageStartingWith("HOST: " + address + " (expected: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "..", "../x", "a/b", "a b", "a_b", "a,ip:10.0.0.9", "10.0.0.9", "*.x", "ä", "a\n"})
    void parse_badName_isRefused(String name) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Host.parse(name + "=10.0.0.1"))
                .withMessageStartingWith("NAME: " + name + " (expected: ");
    }
}
