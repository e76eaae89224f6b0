package dev.vitrine;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import static dev.vitrine.ClassRules.HASHED;
import static dev.vitrine.ClassRules.ORDER;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The engine has no input but its environment, so a seed repeats a run. These rules read only the
/// engine's classes, and are quick. [ArchitectureTest] has the other rules.
final class EngineRulesTest {
    private static final String[] ENGINE = {"dev.vitrine.engine.."};

    private static final ClassRules RULES =
            new ClassRules(
                    new ClassFileImporter()
                            .withImportOption(location -> location.contains("/dev/vitrine/engine/"))
                            .importUrl(
                                    Main.class
                                            .getProtectionDomain()
                                            .getCodeSource()
                                            .getLocation()));

    @TestFactory
    Stream<DynamicTest> engineKnowsNoOutsideWorldButItsEnvironment() {
        return Stream.of(
                engineLeavesAlone(
                        "javafx..", "the picture is drawn from events, never by the engine"),
                engineLeavesAlone(
                        "java.util.concurrent..",
                        "a node runs on one thread, each input to completion, so there is nothing"
                                + " to guard"),
                engineLeavesAlone("java.nio.channels..", "a node is given frames by its Transport"),
                engineLeavesAlone("java.nio.file..", "a node keeps its bytes in its Storage"),
                engineLeavesAlone("java.net..", "a node is given frames by its Transport"),
                engineLeavesAlone("java.time..", "time is what the node's Clock says"));
    }

    @TestFactory
    Stream<DynamicTest> engineIsTheSameInEveryRun() {
        String random = "chance comes from the environment's generator, which a seed repeats";
        String time = "time is what the node's Clock says";
        String thread = "a node runs on the thread of its driver and starts none";
        return Stream.of(
                RULES.neverUses(
                        ENGINE, List.of("java.lang.Thread", "java.lang.ThreadLocal"), thread),
                RULES.neverUses(ENGINE, List.of("java.util.Timer"), thread),
                RULES.neverUses(
                        ENGINE,
                        List.of("java.util.Random", "java.security.SecureRandom", "java.util.UUID"),
                        random),
                RULES.neverUses(
                        ENGINE,
                        HASHED,
                        "its order hangs on hashes; LinkedHashMap and TreeMap say theirs"),
                RULES.neverCalls(ENGINE, "java.lang.Math", List.of("random"), random),
                RULES.neverCalls(
                        ENGINE, "org.apache.kafka.common.Uuid", List.of("randomUuid"), random),
                RULES.neverCalls(
                        ENGINE, "java.lang.System", List.of("currentTimeMillis", "nanoTime"), time),
                RULES.neverCalls(ENGINE, "java.lang.System", List.of("identityHashCode"), ORDER),
                RULES.neverCalls(ENGINE, "java.util.Set", List.of("of", "copyOf"), ORDER),
                RULES.neverCalls(
                        ENGINE, "java.util.Map", List.of("of", "ofEntries", "copyOf"), ORDER),
                RULES.neverCalls(
                        ENGINE,
                        "java.util.stream.Collectors",
                        List.of("toSet", "toUnmodifiableSet", "toUnmodifiableMap"),
                        ORDER),
                RULES.test(
                        noClasses()
                                .that()
                                .resideInAnyPackage(ENGINE)
                                .should()
                                .accessTargetWhere(collectsIntoAHashMapUnasked())
                                .because(
                                        "without a map supplier the map is a HashMap, and "
                                                + ORDER)));
    }

    private static DynamicTest engineLeavesAlone(String packages, String reason) {
        return RULES.test(
                noClasses()
                        .that()
                        .resideInAnyPackage(ENGINE)
                        .should()
                        .dependOnClassesThat()
                        .resideInAPackage(packages)
                        .because(reason));
    }

    /// Collectors.toMap with two or three arguments, groupingBy with one or two.
    private static DescribedPredicate<JavaAccess<?>> collectsIntoAHashMapUnasked() {
        return DescribedPredicate.describe(
                "Collectors.toMap or groupingBy without a map supplier",
                access ->
                        access.getTargetOwner().getName().equals("java.util.stream.Collectors")
                                && switch (access.getTarget().getName()) {
                                    case "toMap", "groupingBy" ->
                                            access.getTarget()
                                                            instanceof
                                                            CodeUnitAccessTarget collector
                                                    && collector.getRawParameterTypes().stream()
                                                            .noneMatch(type ->
                                                                    type.isEquivalentTo(
                                                                            Supplier.class));
                                    default -> false;
                                });
    }
}
