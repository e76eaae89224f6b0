package dev.vitrine;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.lang.ArchRule;

import org.junit.jupiter.api.DynamicTest;

import java.util.List;

/// Makes tests of rules on the classes that other classes may use.
record ClassRules(JavaClasses classes) {
    static final String ORDER =
            "its order differs between JVMs, and a seed must replay a run exactly";

    /// Their order depends on hash codes, which for enums differ in every JVM.
    static final List<String> HASHED =
            List.of(
                    "java.util.HashMap",
                    "java.util.HashSet",
                    "java.util.IdentityHashMap",
                    "java.util.WeakHashMap");

    DynamicTest neverUses(String[] rooms, List<String> types, String reason) {
        DescribedPredicate<HasName> named =
                DescribedPredicate.describe(
                        String.join(", ", types), type -> types.contains(type.getName()));
        return test(
                noClasses()
                        .that()
                        .resideInAnyPackage(rooms)
                        .should()
                        .dependOnClassesThat(named.forSubtype())
                        .because(reason));
    }

    DynamicTest neverCalls(String[] rooms, String type, List<String> methods, String reason) {
        DescribedPredicate<HasName> named =
                DescribedPredicate.describe(
                        type + " " + String.join(", ", methods),
                        method -> methods.contains(method.getName()));
        return test(
                noClasses()
                        .that()
                        .resideInAnyPackage(rooms)
                        .should()
                        .accessTargetWhere(
                                target(owner(name(type))).and(target(named.forSubtype())))
                        .because(reason));
    }

    DynamicTest test(ArchRule rule) {
        return DynamicTest.dynamicTest(rule.getDescription(), () -> rule.check(classes));
    }
}
