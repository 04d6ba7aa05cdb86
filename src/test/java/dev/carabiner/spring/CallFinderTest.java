package dev.carabiner.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.DirectMethodHandleDesc;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CallFinderTest {
    /** Only {@code this} can receive a call on {@code super}, so a wrong count of slots in any argument shows. */
    @Test
    void receiverOfEachCallOnSuper_inTheJdk_isThis() throws IOException {
        int calls = 0;
        try (Stream<Path> files =
                Files.walk(FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base/java"))) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(path -> path.toString().endsWith(".class"))
                    .toList()) {
                ClassModel type = ClassFile.of().parse(file);
                for (MethodModel method : type.methods()) {
                    List<String> receivers = receiversOfSuperCalls(method);
                    assertThat(receivers).as("%s %s", file, method).allMatch("this"::equals);
                    calls += receivers.size();
                }
            }
        }
        assertThat(calls).isGreaterThan(500);
    }

    private static List<String> receiversOfSuperCalls(MethodModel method) {
        return method.code().stream()
                .flatMap(code -> CallFinder.callsIn(code, List.of("this"), _ -> CallFinder.UNKNOWN).stream())
                .filter(call -> call.target().kind() == DirectMethodHandleDesc.Kind.SPECIAL
                        && !call.target().methodName().equals("<init>"))
                .map(call -> call.slot(0))
                .toList();
    }
}
