package dev.vitrine;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import static dev.vitrine.ClassRules.HASHED;
import static dev.vitrine.ClassRules.ORDER;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;

import dev.vitrine.cluster.live.files.RetriedFiles;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.support.text.Message;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which packages may use each other, and what keeps runs repeatable. A failing rule prints its
/// reason.
@Tag("slow")
final class ArchitectureTest {
    private static final JavaClasses CLASSES =
            new ClassFileImporter()
                    .importUrl(Main.class.getProtectionDomain().getCodeSource().getLocation());

    /// The packages that run unchanged in the window and in the simulator.
    private static final String[] ENGINE = {"dev.vitrine.engine.."};

    private static final ClassRules RULES = new ClassRules(CLASSES);
    private static final String[] SIMULATOR = {"dev.vitrine.cluster.sim.."};
    private static final String[] ALL = {"dev.vitrine.."};

    @TestFactory
    Stream<DynamicTest> noOrderIsLeftToChance() {
        String drawn = "what is told, drawn or written in its order is another in every JVM";
        return Stream.of(
                RULES.neverUses(SIMULATOR, HASHED, ORDER),
                RULES.neverCalls(ALL, "java.util.Set", of("copyOf"), drawn),
                RULES.neverCalls(ALL, "java.util.Map", of("copyOf", "ofEntries"), drawn),
                RULES.neverCalls(
                        ALL,
                        "java.util.stream.Collectors",
                        of("toUnmodifiableSet", "toUnmodifiableMap"),
                        drawn));
    }

    @Test
    void noFieldIsSetByReflection() {
        check(
                noClasses()
                        .should()
                        .accessTargetWhere(
                                target(owner(name("java.lang.reflect.Field")))
                                        .and(target(nameMatching("set(?!Accessible).*"))))
                        .because(
                                "Java warns when a final field is overwritten, and will refuse"
                                        + " it"));
    }

    @Test
    void filesAreMovedAndDeletedInOnePlace() {
        check(
                noClasses()
                        .that()
                        .doNotBelongToAnyOf(RetriedFiles.class)
                        .should()
                        .accessTargetWhere(
                                target(owner(nameMatching("java\\.(nio\\.file\\.Files|io\\.File)")))
                                        .and(
                                                target(
                                                        nameMatching(
                                                                "move|renameTo|delete(IfExists)?"))))
                        .because("on Windows that fails while a virus scanner has the file open"));
    }

    @Test
    void liveAndSimulatedDriversDoNotKnowEachOther() {
        String reason =
                "they are two answers to one contract, env, and what one borrowed from the other"
                        + " would no longer be tested by it";
        check(none("dev.vitrine.cluster.live..", reason, "dev.vitrine.cluster.sim.."));
        check(none("dev.vitrine.cluster.sim..", reason, "dev.vitrine.cluster.live.."));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dev.vitrine.ui..",
                "dev.vitrine.export..",
                "dev.vitrine.picture..",
                "dev.vitrine.model.."
            })
    void windowDoesNotUseTheEngine(String part) {
        check(
                none(
                        part,
                        "it draws snapshots folded from events; a picture with a second source"
                                + " could disagree with the first",
                        "dev.vitrine.engine.broker..",
                        "dev.vitrine.engine.log..",
                        "dev.vitrine.engine.replica..",
                        "dev.vitrine.engine.quorum..",
                        "dev.vitrine.engine.controller..",
                        "dev.vitrine.engine.coordinator..",
                        "dev.vitrine.engine.group..",
                        "dev.vitrine.engine.share..",
                        "dev.vitrine.engine.transaction..",
                        "dev.vitrine.engine.wire.."));
    }

    @Test
    void noPartReachesThroughTheWindow() {
        check(
                noClasses()
                        .that()
                        .haveNameNotMatching(
                                "dev\\.vitrine\\.ui\\.(VitrineApp|VitrineWindow|still\\.StillWindow)(\\$.*)?")
                        .should()
                        .dependOnClassesThat(name("dev.vitrine.ui.VitrineWindow"))
                        .because("the window only puts parts together; give a part what it needs"));
    }

    @Test
    void commandsDoNotAskWhetherThePastIsShown() {
        check(
                noClasses()
                        .that()
                        .resideOutsideOfPackage("dev.vitrine.ui.run")
                        .should()
                        .callMethod("dev.vitrine.ui.run.TimeTravel", "isPast")
                        .because("CurrentSession.controls is empty for the past and for a file"));
    }

    @TestFactory
    List<DynamicTest> noFolderUsesAHigherOne() throws IOException {
        List<DynamicTest> rules = new ArrayList<>();
        List<String> higher = new ArrayList<>();
        for (String layer : Layers.fromTheTop()) {
            String folder = "dev.vitrine." + layer + "..";
            if (!higher.isEmpty()) {
                rules.add(
                        rule(
                                none(
                                        folder,
                                        "ARCHITECTURE.md puts it below them",
                                        higher.toArray(String[]::new))));
            }
            higher.add(folder);
            if (layer.equals("paint")) {
                higher.add("javafx..");
            }
        }
        return rules;
    }

    @Test
    void logsAndTheWireKnowNoRoleOfANode() {
        String[] roles =
                Stream.of(
                                "broker",
                                "replica",
                                "quorum",
                                "controller",
                                "group",
                                "share",
                                "transaction")
                        .map(name -> "dev.vitrine.engine." + name + "..")
                        .toArray(String[]::new);
        for (String part : of("log", "wire", "coordinator", "quota", "security")) {
            check(none("dev.vitrine.engine." + part + "..", "all roles share it", roles));
        }
    }

    @Test
    void aFindingIsOneThing() {
        assertThat(CLASSES.stream().filter(each -> each.getSimpleName().matches("Findings?")))
                .map(JavaClass::getPackageName)
                .containsOnly("dev.vitrine.model.projection.finding");
    }

    @Test
    void noRuleAsksForItsFrame() {
        String reason = "a sign has one rule, whatever the arrangement";
        check(none("dev.vitrine.picture.signs..", reason, "dev.vitrine.picture.frames.."));
        check(none("dev.vitrine.picture.scene..", reason, "dev.vitrine.picture.frames.."));
        check(
                noClasses()
                        .that()
                        .resideInAPackage("dev.vitrine.picture.signs..")
                        .should()
                        .accessTargetWhere(target(nameMatching("picture|isNarrow|opened")))
                        .because(reason));
    }

    /// Whether a call asks who looks at the stage: a student of a lesson, of a puzzle, or somebody
    /// who explores.
    private static boolean asksForTheAudience(JavaAccess<?> call) {
        return call.getTargetOwner().getPackageName().equals("dev.vitrine.picture.scene")
                && call.getName()
                        .matches(
                                "explains|willExplain|isLesson|isPuzzle|isExplored|isFocused|showsAll|showsInternals|refersTo|chapterRefersTo|references|stepReferences");
    }

    @Test
    void noLayoutSeesTheOptionsOfTheStage() {
        check(
                noClasses()
                        .that()
                        .resideInAPackage("dev.vitrine.picture.*..")
                        .and()
                        .resideOutsideOfPackages(
                                "dev.vitrine.picture.scene", "dev.vitrine.picture.sides")
                        .should()
                        .dependOnClassesThat(name(StageOptions.class.getName()))
                        .because("the scene decides the content, and a layout draws it"));
    }

    /// The other classes choose words: the rules and marks of signs, and the content of cards and
    /// of the grid.
    @Test
    void codeThatOnlyDrawsDoesNotKnowTheAudience() {
        check(
                noClasses()
                        .that()
                        .resideInAPackage("dev.vitrine.picture.*..")
                        .and()
                        .resideOutsideOfPackages(
                                "dev.vitrine.picture.scene",
                                "dev.vitrine.picture.signs.rules",
                                "dev.vitrine.picture.signs.marks")
                        .and()
                        .haveNameNotMatching(
                                ".*\\.(clients\\.\\w+(Summary|Note|Notes|Words)|clients\\.(ChangedLog|ClientState|GroupHead|LagChart|NameTag|NoteOnCard|ReplicaList)|parts\\.(Countdowns|NamedSigns|RightsWords)|grid\\.Grid(Model|Groups|Members))(\\$.*)?")
                        .should()
                        .accessTargetWhere(
                                describe(
                                        "asks for the audience",
                                        ArchitectureTest::asksForTheAudience))
                        .because("the scene knows the audience; declare a Feature"));
    }

    /// Those that are left choose a wording. Lower the limit when you remove some.
    @Test
    void questionsAboutTheAudienceOutsideTheSceneDoNotGrow() {
        assertThat(
                        CLASSES.stream()
                                .filter(each ->
                                        each.getPackageName()
                                                .matches("dev\\.vitrine\\.picture(?!\\.scene).*"))
                                .flatMap(each -> each.getAccessesFromSelf().stream())
                                .filter(ArchitectureTest::asksForTheAudience)
                                .count())
                .as("questions about the audience; declare a Sign or a Feature instead")
                .isLessThanOrEqualTo(97);
    }

    @Test
    void onlyTheClassesThatThePageNamesListSigns() throws IOException {
        Pattern list = Pattern.compile("(?<!\\w)Sign\\.[A-Z_]+,\\s*Sign\\.[A-Z_]+");
        List<String> listing = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (list.matcher(Files.readString(file)).find()) {
                    listing.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }
        assertThat(listing)
                .as("classes that list signs; give the signs a SignTrait")
                .containsExactlyInAnyOrder(
                        "BatchBytes", "CardRows", "ChapterNeeds", "EditorStage", "ReplicaCells");
        assertThat(Files.readString(Path.of("ARCHITECTURE.md"))).contains(listing);
    }

    @Test
    void onlySharingNamesTheEntryPoint() {
        check(
                noClasses()
                        .that()
                        .haveNameNotMatching("dev\\.vitrine\\.(Main|ui\\.edit\\.Sharing)")
                        .should()
                        .dependOnClassesThat(name(Main.class.getName()))
                        .because("it stands above all folders"));
    }

    @Test
    void theSceneIsImmutable() {
        check(fields().that().areDeclaredIn(StageScene.class).should().beFinal());
    }

    @Test
    void noSwitchOverActionsHasADefault() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
                String source = Files.readString(file);
                if (source.contains("switch (")
                        && (source.contains("Action.") || file.endsWith("Action.java"))) {
                    assertThat(ActionSwitches.unchecked(source))
                            .as(
                                    "%s would ignore a new action; ask the action, or list the"
                                            + " kinds",
                                    file)
                            .isEmpty();
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "case null, default", "case Action _"})
    void aDefaultAmongActionsIsFound(String label) throws IOException {
        String source = "class A { int a = switch (b) { case Action.Time _ -> 1; %s -> 2; }; }";

        assertThat(ActionSwitches.unchecked(source.formatted(label))).hasSize(1);
    }

    @Test
    void proseDoesNotChooseThePicture() {
        check(
                noClasses()
                        .that()
                        .resideInAPackage("dev.vitrine.picture..")
                        .should()
                        .accessTargetWhere(
                                target(owner(name(Lesson.Step.class.getName())))
                                        .and(target(nameMatching("narration|explanation"))))
                        .because("a translation must get the same picture"));
    }

    @Test
    void noPackageHasMoreThanSixtyFiles() {
        Map<String, Long> files =
                CLASSES.stream()
                        .filter(JavaClass::isTopLevelClass)
                        .collect(
                                Collectors.groupingBy(
                                        JavaClass::getPackageName, Collectors.counting()));
        assertThat(files).allSatisfy((name, count) -> assertThat(count).as(name).isLessThan(60));
    }

    @Test
    void packagesHaveNoCycles() {
        check(
                slices().matching("dev.vitrine.(**)")
                        .should()
                        .beFreeOfCycles()
                        .because(
                                "a room is read after the rooms it uses, so there must be a first"
                                        + " one"));
    }

    @Test
    void onlyPackagesAtTheWireUseKafkasGeneratedMessages() {
        check(
                noClasses()
                        .that()
                        .resideOutsideOfPackages(
                                "dev.vitrine.engine.wire..",
                                "dev.vitrine.engine.broker..",
                                "dev.vitrine.cluster.sim..",
                                "dev.vitrine.cluster.watch..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAPackage("org.apache.kafka.common.message..")
                        .because(
                                "they are Kafka's internal classes and change with its versions;"
                                        + " the rooms behind the wire have values of their own"));
    }

    @TestFactory
    Stream<DynamicTest> contractsNeedOnlyTheJdkAndMessage() {
        return Stream.of(
                        "engine.event",
                        "engine.frame",
                        "engine.env",
                        "engine.config",
                        "model.fault",
                        "support.text",
                        "support.csv")
                .map(room ->
                        rule(
                                noClasses()
                                        .that()
                                        .resideInAPackage("dev.vitrine." + room + "..")
                                        .should()
                                        .dependOnClassesThat(
                                                outside(
                                                                "java..",
                                                                "org.jspecify..",
                                                                "dev.vitrine." + room + "..")
                                                        .and(
                                                                DescribedPredicate.not(
                                                                        JavaClass.Predicates
                                                                                .equivalentTo(
                                                                                        Message
                                                                                                .class))))
                                        .because(
                                                room
                                                        + " is a vocabulary that everybody shares,"
                                                        + " so it brings nothing along")));
    }

    /// A rule about a package without classes would always pass.
    @Test
    void everyPackageInARuleHasClasses() {
        Stream<String> others =
                Stream.of("cluster.live", "cluster.sim", "run.player", "classroom.exercise", "ui")
                        .map(name -> "dev.vitrine." + name + "..");
        assertThat(Stream.concat(Stream.of(ENGINE), others))
                .allSatisfy(room -> assertThat(CLASSES.that(resideInAPackage(room))).isNotEmpty());
    }

    private static DescribedPredicate<JavaClass> outside(String... packages) {
        return DescribedPredicate.not(resideInAnyPackage(packages));
    }

    private static ArchRule none(String room, String reason, String... others) {
        return noClasses()
                .that(resideInAPackage(room))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(others)
                .because(reason);
    }

    private static List<String> of(String... names) {
        return List.of(names);
    }

    private static DynamicTest rule(ArchRule rule) {
        return RULES.test(rule);
    }

    private static void check(ArchRule rule) {
        rule.check(CLASSES);
    }
}
