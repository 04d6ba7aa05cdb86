package checks;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.ClassUtils;

/** Small contexts with Carabiner's auto-configurations alone. */
final class Contexts {
    static final ApplicationContextRunner WITH_CLIENT = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
                    .filter(name -> name.startsWith("dev.carabiner."))
                    .map(name -> ClassUtils.resolveClassName(name, null))
                    .toArray(Class<?>[]::new)));

    static final ApplicationContextRunner WITHOUT_CLIENT = WITH_CLIENT.withPropertyValues("carabiner.client.members=");

    private Contexts() {}
}
