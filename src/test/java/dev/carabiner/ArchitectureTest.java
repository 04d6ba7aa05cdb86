package dev.carabiner;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.holder.lease.OwnContext;
import dev.carabiner.internal.holder.recipes.ShardLoops;
import dev.carabiner.internal.holder.recipes.VertxDeployer;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.lock.shareddata.QueueingLockProvider;
import dev.carabiner.internal.member.GracefulShutdown;
import dev.carabiner.internal.operations.CoordinatorLink;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tests which packages depend on which. A package's {@code package-info} says which packages it may
 * use, in the sentence that begins with "May use"; this test enforces that sentence.
 */
@AnalyzeClasses(packages = "dev.carabiner", importOptions = ImportOption.DoNotIncludeTests.class)
final class ArchitectureTest {
    private static final String ROOT = "dev.carabiner";
    private static final String INTERNAL = ROOT + ".internal..";
    private static final Path SOURCES = Path.of(System.getProperty("basedir", "."), "src", "main", "java");

    /** The packages that applications may use. All others are internal. */
    private static final String[] PUBLIC = {
        ROOT,
        ROOT + ".client",
        ROOT + ".cluster",
        ROOT + ".config",
        ROOT + ".micrometer",
        ROOT + ".ring",
        ROOT + ".shedlock",
        ROOT + ".spring"
    };

    private static final String HAZELCAST = ROOT + ".internal.hazelcast";
    private static final String CONSENSUS = ROOT + ".internal.consensus";
    private static final String OWNERS_SIDE = ROOT + ".internal.lock.owner";
    private static final String CALLERS_SIDE = ROOT + ".internal.lock.coordinator";

    // ---- floors

    @ArchTest
    static final ArchRule PACKAGES_USE_ONLY_WHAT_THEY_SAY =
            classes().that().resideInAPackage(ROOT + "..").should(useOnlyWhatTheirPackageMayUse());

    private static ArchCondition<JavaClass> useOnlyWhatTheirPackageMayUse() {
        Map<String, Set<String>> allowed = permissions();
        return new ArchCondition<>("use only the packages that the package-info of their own one names") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                String home = type.getPackageName();
                if (!allowed.containsKey(home)) {
                    events.add(SimpleConditionEvent.violated(
                            type, home + " has no package-info with a sentence that begins with \"May use\""));
                    return;
                }
                for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                    String used = dependency.getTargetClass().getPackageName();
                    boolean ours = used.equals(ROOT) || used.startsWith(ROOT + ".");
                    if (ours && !used.equals(home) && !allowed.get(home).contains(used)) {
                        events.add(SimpleConditionEvent.violated(
                                type, home + " may not use " + used + ": " + dependency.getDescription()));
                    }
                }
            }
        };
    }

    /** The compiler inlines constants, so that only the source shows where they come from. */
    @ArchTest
    static void sources_importOnlyWhatTheirPackageMayUse(JavaClasses unused) throws IOException {
        Pattern imports = Pattern.compile("(?m)^import (?:static )?(dev\\.carabiner[a-z.]*)\\.[A-Z]");
        for (Map.Entry<String, Set<String>> home : permissions().entrySet()) {
            try (Stream<Path> files = Files.list(SOURCES.resolve(home.getKey().replace('.', '/')))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    assertThat(imports.matcher(Files.readString(file))
                                    .results()
                                    .map(found -> found.group(1))
                                    .filter(used -> !used.equals(home.getKey())))
                            .as("imports of %s", file)
                            .isSubsetOf(home.getValue());
                }
            }
        }
    }

    /** The packages that each package may use, according to its package-info. */
    private static Map<String, Set<String>> permissions() {
        Map<String, String> documents = new HashMap<>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : (Iterable<Path>) files.filter(path -> path.endsWith("package-info.java"))::iterator) {
                String name = SOURCES.relativize(file.getParent())
                        .toString()
                        .replace('/', '.')
                        .replace('\\', '.');
                documents.put(name, Files.readString(file).replaceAll("\\s*\\n \\*\\s*", " "));
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        Map<String, Set<String>> permissions = new HashMap<>();
        documents.forEach((name, text) -> {
            Matcher sentence = Pattern.compile("May use .*?(?:;|\\.(?=\\s|$))").matcher(text);
            if (sentence.find()) {
                permissions.put(
                        name,
                        Pattern.compile("\\{@code ([\\w.]+)}")
                                .matcher(sentence.group())
                                .results()
                                .map(found -> inFull(found, documents.keySet()))
                                .collect(Collectors.toSet()));
            }
        });
        return permissions;
    }

    /** Adds the common prefix, which package-info leaves out. */
    private static String inFull(MatchResult name, Set<String> packages) {
        return Stream.of("", ROOT + ".", ROOT + ".internal.")
                .map(above -> above + name.group(1))
                .filter(packages::contains)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "May use " + name.group(1) + " (expected: a package that has a package-info)"));
    }

    /** The page "Architecture" lists each internal package, and no arrow runs upward there. */
    @ArchTest
    static void packages_useOnlyThoseListedAfterThem(JavaClasses all) throws IOException {
        List<String> rows = Pattern.compile("(?m)^\\| `([a-z.`, ]+)` \\|")
                .matcher(Files.readString(Path.of("src", "site", "markdown", "architecture.md")))
                .results()
                .flatMap(cell -> Pattern.compile("`, `").splitAsStream(cell.group(1)))
                .map(name -> ROOT + ".internal." + name)
                .toList();
        JavaClasses internal = all.that(resideInAPackage(INTERNAL));

        assertThat(rows)
                .containsExactlyInAnyOrderElementsOf(
                        internal.stream().map(ArchitectureTest::row).collect(Collectors.toSet()));
        assertThat(internal.stream()
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .filter(use -> resideInAPackage(INTERNAL).test(use.getTargetClass()))
                        .filter(use ->
                                rows.indexOf(row(use.getTargetClass())) < rows.indexOf(row(use.getOriginClass())))
                        .map(Dependency::getDescription))
                .as("arrows that run upward")
                .isEmpty();
    }

    /** The parts of a tool share one row. */
    private static String row(JavaClass type) {
        return type.getPackageName().replaceFirst("(\\.tools\\.\\w+)\\..*", "$1");
    }

    @ArchTest
    static final ArchRule PACKAGES_HAVE_NO_CYCLES =
            slices().assignedFrom(packagesAndEntries()).should().beFreeOfCycles();

    /**
     * Divides the root package: its interfaces and values, which all packages may use, and each entry
     * class. The client uses {@code EntityType}, and is used by what {@code Carabiner} starts.
     * Joins {@code config} with {@code settings}, because its factories create their own subclass there.
     */
    private static SliceAssignment packagesAndEntries() {
        return new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                String home = type.getPackageName().replace(".internal.settings", ".config");
                return SliceIdentifier.of(
                        home.equals(ROOT) && isEntry(type) ? type.getName().replaceFirst("\\$.*", "") : home);
            }

            @Override
            public String getDescription() {
                return "packages, with the entries of the root apart from what it shows";
            }
        };
    }

    private static boolean isEntry(JavaClass type) {
        return type.getDirectDependenciesFromSelf().stream()
                .map(Dependency::getTargetClass)
                .anyMatch(resideInAPackage(INTERNAL));
    }

    @ArchTest
    static final ArchRule OWNERS_SIDE_DOES_NOT_KNOW_CALLERS_SIDE = noClasses()
            .that()
            .resideInAPackage(OWNERS_SIDE)
            .should()
            .dependOnClassesThat()
            .resideInAPackage(CALLERS_SIDE);

    @ArchTest
    static final ArchRule CALLERS_SIDE_DOES_NOT_KNOW_OWNERS_SIDE = noClasses()
            .that()
            .resideInAPackage(CALLERS_SIDE)
            .should()
            .dependOnClassesThat()
            .resideInAPackage(OWNERS_SIDE);

    @ArchTest
    static final ArchRule ONE_CLASS_JOINS_BOTH_SIDES = noClasses()
            .that(resideOutsideOfPackage(OWNERS_SIDE).and(not(belongToAnyOf(LockMember.class))))
            .should()
            .dependOnClassesThat()
            .resideInAPackage(OWNERS_SIDE);

    @ArchTest
    static final ArchRule GATEWAYS_DO_NOT_KNOW_THE_CLUSTER = noClasses()
            .that()
            .resideInAPackage(ROOT + ".internal.gateway..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    ROOT + ".internal.ports",
                    ROOT + ".internal.membership",
                    HAZELCAST,
                    CONSENSUS + "..",
                    ROOT + ".cluster");

    /** The internal packages that a client may load. All others belong to members. */
    private static final String[] SHARED_WITH_CLIENTS = Stream.of(
                    "holder..", "protocol", "mapping", "values", "base..", "vertx", "ports")
            .map(name -> ROOT + ".internal." + name)
            .toArray(String[]::new);

    /** Follows each dependency to its end, because a client must also start without these classes. */
    @ArchTest
    static final ArchRule THE_CLIENT_NEEDS_NOTHING_OF_A_MEMBER = noClasses()
            .that()
            .resideInAnyPackage(ROOT + ".client", ROOT + ".shedlock", ROOT + ".internal.holder..")
            .should()
            .transitivelyDependOnClassesThat(resideInAPackage(INTERNAL)
                    .and(not(resideInAnyPackage(SHARED_WITH_CLIENTS)))
                    .or(resideInAnyPackage(
                            ROOT + ".cluster", "io.microraft..", "com.hazelcast..", "org.pcollections..")));

    // ---- libraries

    /**
     * Applications may pass a Hazelcast configuration, so their cluster manager knows that one
     * class too.
     */
    @ArchTest
    static final ArchRule ONE_PACKAGE_KNOWS_HAZELCAST = noClasses()
            .that()
            .resideOutsideOfPackages(HAZELCAST, ROOT + ".cluster")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.hazelcast..", "io.vertx.spi.cluster.hazelcast..");

    @ArchTest
    static final ArchRule ONE_PACKAGE_RUNS_MICRORAFT = noClasses()
            .that()
            .resideOutsideOfPackage(CONSENSUS + ".seat")
            .should()
            .dependOnClassesThat(resideInAPackage("io.microraft..")
                    .and(resideOutsideOfPackage("io.microraft.model.."))
                    .and(not(simpleName("RaftEndpoint"))));

    /** Its messages and log entries are also encoded, stored, and passed between mesh and seat. */
    @ArchTest
    static final ArchRule FOUR_PACKAGES_KNOW_MICRORAFT = noClasses()
            .that()
            .resideOutsideOfPackages(CONSENSUS, CONSENSUS + ".seat", CONSENSUS + ".storage", CONSENSUS + ".packets")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.microraft..");

    /** Only applications that use ShedLock have it. */
    @ArchTest
    static final ArchRule ONE_PACKAGE_KNOWS_SHEDLOCK = noClasses()
            .that()
            .resideOutsideOfPackages(ROOT + ".shedlock", ROOT + ".spring")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("net.javacrumbs.shedlock..");

    /** These features have faults. Generations do their work. */
    @ArchTest
    static final ArchRule MICRORAFT_ONLY_ELECTS_AND_REPLICATES = noClasses()
            .should()
            .accessTargetWhere(describe(
                    "is a query, a change of members, a transfer of leadership, or a snapshot",
                    access -> access.getTargetOwner().isAssignableTo("io.microraft.RaftNode")
                            && access.getName()
                                    .matches("query|waitFor|changeMembership|transferLeadership|takeSnapshot")));

    /** A new version of Vert.x may change those without notice. */
    @ArchTest
    static final ArchRule ONE_PACKAGE_KNOWS_THE_INTERNALS_OF_VERTX = noClasses()
            .that()
            .resideOutsideOfPackage(ROOT + ".internal.vertx")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.vertx.core.internal..", "io.vertx.core..impl..", "io.vertx.ext..impl..");

    @ArchTest
    static final ArchRule TWO_PACKAGES_KNOW_MICROMETER = noClasses()
            .that()
            .resideOutsideOfPackages(ROOT + ".micrometer", ROOT + ".internal.observe")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.micrometer..", "io.prometheus..");

    /** An application can change the mapper of Vert.x, and the default locale. */
    @ArchTest
    static final ArchRule NOTHING_GLOBAL_SHAPES_OUR_TEXT = noClasses()
            .that(resideOutsideOfPackages(ROOT + ".internal.cli..", ROOT + ".internal.tools..")
                    .and(not(belongToAnyOf(OwnJson.class))))
            .should()
            .accessTargetWhere(describe(
                    "uses the mapper of Vert.x or the default locale",
                    access -> Stream.of(
                                    "io.vertx.core.json.Json(Object|Array)?\\.(encode|decode|toBuffer|toString|mapTo|mapFrom).*",
                                    "io.vertx.core.json.Json(Object|Array).<init>\\(.*(String|Buffer)\\)",
                                    "io.vertx.*\\.(toJsonObject|toJsonArray|toJsonValue|asJsonObject|json)\\(.*",
                                    "java.lang.String.to(Lower|Upper)Case\\(\\)")
                            .anyMatch(access.getTarget().getFullName()::matches)));

    /**
     * The steps of a join complete on other threads. If that happens just after {@code onSuccess}, its
     * handler is queued, and the next step overtakes it.
     */
    @ArchTest
    static final ArchRule STEPS_OF_A_JOIN_CANNOT_OVERTAKE_EACH_OTHER = noClasses()
            .that()
            .resideInAPackage(ROOT + ".internal.hazelcast")
            .should()
            .accessTargetWhere(describe(
                    "is onSuccess, in a method that returns a future",
                    access -> access.getTarget().getName().equals("onSuccess")
                            && access.getOrigin().getRawReturnType().isEquivalentTo(Future.class)));

    /** A member in an application changes nothing that belongs to the whole JVM, but for the logs of its libraries. */
    @ArchTest
    static final ArchRule ONLY_THE_COMMAND_LINE_CHANGES_THE_PROCESS = noClasses()
            .that()
            .resideOutsideOfPackages(ROOT + ".internal.cli..", ROOT + ".internal.tools..", ROOT + ".internal.base.log")
            .and()
            .haveNameNotMatching(".*\\.hazelcast\\.PlatformLoggers.*")
            .should()
            .callMethod(System.class, "setProperty", String.class, String.class)
            .orShould()
            .dependOnClassesThat()
            .resideInAPackage("java.util.logging..");

    @ArchTest
    static final ArchRule THE_RULES_KNOW_NO_CLOCK_THREAD_NETWORK_LOG_OR_CHANCE = noClasses()
            .that()
            .resideInAnyPackage(ROOT + ".ring", ROOT + ".internal.lock.rules", ROOT + ".internal.values")
            .or()
            .haveFullyQualifiedName(CONSENSUS + ".leader.LeaderRules")
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                            "io.vertx..",
                            "io.netty..",
                            "com.hazelcast..",
                            "java.util.concurrent..",
                            "java.util.logging..",
                            "java.net..",
                            "java.io..",
                            "java.nio.channels..")
                    .or(aSourceOfTimeOrChance()))
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "getLogger", String.class);

    private static DescribedPredicate<JavaClass> aSourceOfTimeOrChance() {
        return describe(
                "a source of time or chance",
                type -> Stream.of(
                                Thread.class,
                                System.Logger.class,
                                java.time.Clock.class,
                                java.time.Instant.class,
                                java.util.Random.class,
                                java.util.Timer.class,
                                java.util.UUID.class,
                                java.security.SecureRandom.class)
                        .anyMatch(type::isEquivalentTo));
    }

    /** The holders and their link to a member, without what adapts them to a real Vert.x or to threads. */
    private static final DescribedPredicate<JavaClass> SIMULATED_HOLDERS = resideInAnyPackage(
                    ROOT + ".internal.holder..", ROOT + ".internal.lock.shareddata")
            .and(not(
                    belongToAnyOf(OwnContext.class, VertxDeployer.class, ShardLoops.class, QueueingLockProvider.class)))
            .and(not(resideInAnyPackage(ROOT + ".internal.holder.async", ROOT + ".internal.holder.blocking")))
            .or(belongToAnyOf(CoordinatorLink.class));

    /** Simulations run these production classes. Verticles connect them to a real Vert.x. */
    private static final DescribedPredicate<JavaClass> SIMULATED = resideInAnyPackage(
                    CONSENSUS + "..",
                    ROOT + ".internal.entities",
                    ROOT + ".internal.lock.diagnosis",
                    ROOT + ".internal.membership",
                    ROOT + ".internal.lock",
                    OWNERS_SIDE,
                    CALLERS_SIDE,
                    ROOT + ".internal.lock.service")
            .and(not(resideInAnyPackage(CONSENSUS + ".host", CONSENSUS + ".journal")))
            .and(not(assignableTo(io.vertx.core.Deployable.class)))
            .or(belongToAnyOf(GracefulShutdown.class))
            .or(SIMULATED_HOLDERS);

    @ArchTest
    static final ArchRule WHAT_IS_SIMULATED_SEES_VERTX_ONLY_THROUGH_PORTS = noClasses()
            .that(SIMULATED)
            .should()
            .dependOnClassesThat(resideInAPackage("io.vertx..").and(not(aValueOfVertx())));

    /** Otherwise a seed would not repeat its run. */
    @ArchTest
    static final ArchRule WHAT_IS_SIMULATED_HAS_NO_CLOCK_THREAD_OR_CHANCE_OF_ITS_OWN = noClasses()
            .that(SIMULATED)
            .should()
            .dependOnClassesThat(assignableTo(Thread.class)
                    .or(assignableTo(java.util.concurrent.Executor.class))
                    .or(assignableTo(java.security.SecureRandom.class)))
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(java.time.Instant.class, "now")
            .orShould()
            .callMethod(java.time.Clock.class, "systemUTC")
            .orShould()
            .callMethod(java.util.UUID.class, "randomUUID")
            .orShould()
            .callMethod(Math.class, "random")
            .orShould()
            .callConstructor(java.util.Random.class);

    /** Simulations also run the host of the consensus and its journal, though not a real disk. */
    @ArchTest
    static final ArchRule THE_CONSENSUS_READS_NO_SYSTEM_CLOCK = noClasses()
            .that()
            .resideInAPackage(CONSENSUS + "..")
            .and()
            .haveNameNotMatching(".*\\.(FileDisk|JournalMonitor)")
            .should()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .dependOnClassesThat()
            .haveSimpleName("SystemTicker");

    private static DescribedPredicate<JavaClass> aValueOfVertx() {
        return DescribedPredicate.<JavaClass>describe(
                        "values",
                        type -> Stream.of(
                                        io.vertx.core.Future.class,
                                        io.vertx.core.Promise.class,
                                        io.vertx.core.AsyncResult.class,
                                        io.vertx.core.Handler.class,
                                        io.vertx.core.Completable.class,
                                        io.vertx.core.Expectation.class,
                                        io.vertx.core.CompositeFuture.class,
                                        io.vertx.core.shareddata.Lock.class,
                                        io.vertx.core.buffer.Buffer.class)
                                .anyMatch(type::isEquivalentTo))
                .or(resideInAPackage("io.vertx.core.json"));
    }

    // ---- what applications see

    @ArchTest
    static final ArchRule THE_ROOT_HOLDS_ONLY_WHAT_APPLICATIONS_USE = classes()
            .that(resideInAPackage(ROOT).and(not(simpleName("package-info"))))
            .and()
            .areTopLevelClasses()
            .should()
            .bePublic();

    @ArchTest
    static final ArchRule APPLICATIONS_SEE_NOTHING_INTERNAL = classes()
            .that(resideInAnyPackage(PUBLIC).and(describe("can be named", ArchitectureTest::isOpen)))
            .should(showNothingInternal());

    private static boolean isOpen(JavaClass type) {
        return type.getModifiers().contains(JavaModifier.PUBLIC)
                && type.getEnclosingClass().map(ArchitectureTest::isOpen).orElse(true);
    }

    private static ArchCondition<JavaClass> showNothingInternal() {
        return new ArchCondition<>("show no internal type in a public signature") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                // All members, because applications can call inherited ones too.
                type.getAllMembers().stream()
                        .filter(member -> isShown(member) && typesOf(member).anyMatch(resideInAPackage(INTERNAL)))
                        .forEach(member -> events.add(SimpleConditionEvent.violated(member, member.getFullName())));
            }
        };
    }

    private static boolean isShown(JavaMember member) {
        return member.getModifiers().contains(JavaModifier.PUBLIC)
                || member.getModifiers().contains(JavaModifier.PROTECTED);
    }

    private static Stream<JavaClass> typesOf(JavaMember member) {
        Stream<JavaType> types = member instanceof JavaCodeUnit code
                ? Stream.concat(code.getParameterTypes().stream(), Stream.of(code.getReturnType()))
                : Stream.of(((JavaField) member).getType());
        return types.flatMap(type -> type.getAllInvolvedRawTypes().stream());
    }

    // ---- names

    @ArchTest
    static final ArchRule NAMES_SAY_WHAT_A_THING_IS =
            classes().that().doNotHaveSimpleName("CarabinerClusterManager").should(haveNoBannedSuffix());

    private static ArchCondition<JavaClass> haveNoBannedSuffix() {
        return new ArchCondition<>("have a name that says what they are") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                Stream.of("Impl", "Util", "Utils", "Helper", "Manager", "Processor", "Data", "Info")
                        .filter(type.getSimpleName()::endsWith)
                        .filter(suffix -> !type.getSimpleName().equals("package-info"))
                        .forEach(suffix ->
                                events.add(SimpleConditionEvent.violated(type, type.getName() + " ends in " + suffix)));
            }
        };
    }
}
