package dev.carabiner.internal.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ClientJoinerTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void join_withEitherLineEnd_putsImportsFirstAndKeepsOnlyTheExportsOfTheEntry(String lineEnd) throws IOException {
        write("client.js", """
                /** The header. */

                import { renew } from './bulk-renewal.js';
                export { Failure } from './base.js';

                export const connect = () => renew();
                """.replace("\n", lineEnd));
        write("bulk-renewal.js", """
                import {
                  $limit, Failure,
                } from './base.js';

                export async function renew() {
                  throw new Failure($limit);
                }
                """.replace("\n", lineEnd));
        write("base.js", "export const $limit = 1;" + lineEnd + "export class Failure {}");

        assertThat(ClientJoiner.join(folder)).isEqualTo("""
                /** The header. */

                // ---- base.js

                const $limit = 1;
                export class Failure {}

                // ---- bulk-renewal.js

                async function renew() {
                  throw new Failure($limit);
                }

                // ---- client.js

                export const connect = () => renew();
                """);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "const a = /** @type {import('./client.js').Lease} */ (null); // No ` and no export.",
                "const a = 'it\\'s an import, /*' + `export, ${1}`;",
                "const a = /[/`'(],/.test('') ? Math.max(1 / 2, 3) / 4 : 0;",
                "const a = (b, c = 1) => [\n  b,\n  c.import,\n];"
            })
    void join_withWhatOnlyLooksUnjoinable_keepsIt(String code) throws IOException {
        write("client.js", code);

        assertThat(ClientJoiner.join(folder)).endsWith(code + "\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            import { one as two } from './base.js'; | expected: import { a, b }
            import * as base from './base.js';      | expected: import { a, b }
            import base from './base.js';           | expected: import { a, b }
            import './base.js';                     | expected: import { a, b }
            import { hostname } from 'node:os';     | expected: import { a, b }
            import { one } from './lib/base.js';    | expected: import { a, b }
            const base = import('./base.js');       | expected: import { a, b }
            const url = import.meta.url;            | expected: import { a, b }
            export default class Two {}             | export before a declaration
            export * from './base.js';              | export before a declaration
            export { two };                         | export before a declaration
            export { one } from './base.js';        | re-exports only in client.js
            import { hidden } from './base.js';     | names that base.js exports
            import { one } from './none.js';        | none.js (expected: a file in
            import { connect } from './client.js';  | client.js -> new.js -> client.js
            function hidden() {}                    | hidden (expected: a top-level name that base.js
            const { hidden } = globalThis;          | one name
            const two = [2], hidden = 3;            | one name
            var hidden;                             | a const, let, class or function
            const text = `first line                | a template that ends on its line
            """)
    void join_withAnUnjoinableForm_namesTheModuleAndTheRule(String code, String message) throws IOException {
        write("client.js", "import { one } from './base.js';\nimport { two } from './new.js';\n");
        write("base.js", "export const one = 1;\nconst hidden = 0;\n");
        write("new.js", code);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClientJoiner.join(folder))
                .withMessageStartingWith("cannot join new.js: ")
                .withMessageContaining(message);
    }

    private void write(String module, String text) throws IOException {
        Files.writeString(folder.resolve(module), text);
    }
}
