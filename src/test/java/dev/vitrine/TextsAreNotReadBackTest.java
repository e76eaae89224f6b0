package dev.vitrine;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The projection, the views and the replay of a session never find out from a text what happened:
/// a value says so. Then a text can be reworded without changing what the window explains.
///
/// So no class there searches in a string, splits it or compares it with a constant, except for
/// those named here, which read something else than a text for people.
final class TextsAreNotReadBackTest {
    private static final Set<String> SEARCHES =
            Set.of(
                    "contains",
                    "startsWith",
                    "endsWith",
                    "matches",
                    "regionMatches",
                    "indexOf",
                    "split");

    private static final List<String> PACKAGES =
            List.of("model/projection", "presenter", "picture", "ui/model", "run/player");

    /// By class: what it reads.
    private static final Map<String, String> ALLOWED =
            Map.ofEntries(
                    Map.entry("model.projection.cause.CauseChain", "Kafka's name of an error"),
                    Map.entry(
                            "model.projection.finding.RefusalTroubles", "Kafka's names of errors"),
                    Map.entry(
                            "model.projection.account.ProgressRemarks",
                            "the group id of Kafka's console consumer"),
                    Map.entry("model.projection.finding.Trouble", "the name of a setting"),
                    Map.entry("model.projection.finding.WriteTroubles", "Kafka's name of an error"),
                    Map.entry("model.projection.finding.ReadTroubles", "the number in a setting"),
                    Map.entry("model.projection.finding.LossTroubles", "the value of acks"),
                    Map.entry(
                            "model.projection.snapshot.ShownConsumer",
                            "the values of a consumer's settings"),
                    Map.entry("model.projection.account.Remarks", "Kafka's default client ids"),
                    Map.entry("model.projection.finding.ClusterTroubles", "the value of acks"),
                    Map.entry(
                            "model.projection.snapshot.ClientActivity",
                            "the reason that Kafka's client sends"),
                    Map.entry(
                            "model.projection.finding.TopicFindings",
                            "the value of cleanup.policy"),
                    Map.entry("picture.scene.ClientTraffic", "Kafka's name of an error"),
                    Map.entry("picture.frames.parts.Handle", "the id of an offer"),
                    Map.entry("picture.frames.grid.MemberNames", "a client id, to break it"),
                    Map.entry("picture.signs.GridMeasure", "a shortened name"),
                    Map.entry("picture.shapes.ShapeKey", "its own id"),
                    Map.entry("ui.model.NewsLessons", "Kafka's names of errors"),
                    Map.entry("ui.model.StartingPoint", "its lists of names and dishes"),
                    Map.entry(
                            "model.projection.outcome.Purposes",
                            "the names of a client's settings"),
                    Map.entry(
                            "run.player.replay.ConfirmedStep",
                            "the name of a partition, to make it a reference"),
                    Map.entry("model.projection.account.Account", "Kafka's names of errors"),
                    Map.entry("model.projection.account.Departure", "the name of a setting"),
                    Map.entry("model.projection.account.Library", "the name of a client's library"),
                    Map.entry("model.projection.Keyframe", "names of the JDK's classes"),
                    Map.entry(
                            "model.projection.invariant.ClientInvariants",
                            "the value of acks, and the name of a topic"),
                    Map.entry(
                            "model.projection.refusal.ErrorText",
                            "the value of cleanup.policy, and the names of internal topics"),
                    Map.entry(
                            "model.projection.fold.ClientInstance",
                            "the name of a client's library"),
                    Map.entry(
                            "model.projection.snapshot.NumberedName",
                            "the number after a client id"),
                    Map.entry(
                            "model.projection.fold.OutsideClientFold",
                            "Kafka's default client ids"),
                    Map.entry("model.projection.fold.ClientsFold", "the prefix of hidden clients"),
                    Map.entry("model.projection.snapshot.ConfigResource", "the name of a resource"),
                    Map.entry("model.projection.fold.DeliveriesFold", "Kafka's name of an error"),
                    Map.entry("model.projection.fold.GroupsFold", "Kafka's name of an error"),
                    Map.entry(
                            "model.projection.snapshot.RequestApi",
                            "the names of its own constants"),
                    Map.entry(
                            "model.projection.snapshot.Snapshot",
                            "Kafka's name of an error, the value of acks, and names of topics"),
                    Map.entry("picture.words.History", "what a person searches for"),
                    Map.entry("ui.model.Assignors", "the choice in a form"),
                    Map.entry("ui.model.NumberInput", "a typed number, and the name of a setting"),
                    Map.entry(
                            "model.projection.snapshot.UnknownOutcome", "Kafka's names of errors"),
                    Map.entry("ui.model.ClusterStatus", "the bootstrap addresses"),
                    Map.entry("ui.model.ConfigWarnings", "the value of cleanup.policy"),
                    Map.entry("presenter.DiagnosisCount", "the name of an MBean"),
                    Map.entry("picture.frames.parts.StageLogs", "the value of cleanup.policy"),
                    Map.entry(
                            "model.projection.refusal.KnownCluster",
                            "Kafka's name of a group's type"),
                    Map.entry("model.projection.snapshot.Denial", "Kafka's names in an ACL"),
                    Map.entry("model.projection.fold.RightsFold", "Kafka's names in an ACL"),
                    Map.entry("ui.model.RightsInspector", "the wildcard of an ACL"),
                    Map.entry("picture.scene.ChapterNeeds", "the name of a setting"),
                    Map.entry("picture.sides.DifferenceStrip", "the value of a setting"),
                    Map.entry("picture.signs.StageMeasure", "a blank at the end of a label"),
                    Map.entry("picture.shapes.ShortName", "names, to shorten them"),
                    Map.entry("picture.frames.topics.Sheet", "words, to break lines"),
                    Map.entry("picture.frames.topics.TopicKind", "the name of a topic"),
                    Map.entry("picture.frames.topics.ClientIds", "a client id"),
                    Map.entry("picture.frames.description.DrawnWords", "words, to say them once"),
                    Map.entry(
                            "picture.frames.description.StageDescription",
                            "words, to say them once"),
                    Map.entry("picture.frames.description.ThingNames", "a name, to say it once"),
                    Map.entry("picture.frames.description.Sentences", "blanks and punctuation"),
                    Map.entry("picture.shapes.Palette", "a style sheet"),
                    Map.entry(
                            "picture.scene.UndrawnRecords",
                            "the numbers in a lesson's text, to warn its author"),
                    Map.entry("picture.scene.RetryTopics", "the name of a topic"),
                    Map.entry(
                            "model.projection.episode.Elections", "the name of the offsets topic"),
                    Map.entry(
                            "model.projection.episode.GroupEpisodes",
                            "Kafka's name of an exception"),
                    Map.entry(
                            "model.projection.episode.GroupRebalances", "Kafka's name of an error"),
                    Map.entry("model.projection.news.RecordPhases", "the value of acks"),
                    Map.entry("picture.signs.rules.GroupRule", "Kafka's name of an assignor"),
                    Map.entry("run.player.replay.TopicReplay", "the names of settings"),
                    Map.entry("picture.motion.MovingShapes", "the numbers in a label, to move it"),
                    Map.entry("picture.logs.CellNames", "the number at the end of a key"),
                    Map.entry("picture.signs.rules.ObstacleRule", "words, to shorten them"),
                    Map.entry("picture.scene.StepNeeds", "Kafka's names in an ACL"),
                    Map.entry(
                            "picture.frames.clients.InjectedNote",
                            "the name of an error, to wrap it"),
                    Map.entry("ui.model.Forms", "what a person types"),
                    Map.entry("ui.model.FormSetting", "what a person types"),
                    Map.entry("picture.words.FrameText", "Kafka's name of an API"),
                    Map.entry(
                            "picture.logs.RecordText",
                            "the key and value of a record, to shorten them"),
                    Map.entry("ui.model.Limits", "lines of limits.txt"),
                    Map.entry("ui.model.Naming", "what a person types"),
                    Map.entry("picture.words.OutsideClientText", "the value of acks"),
                    Map.entry("ui.model.SettingRows", "what a person searches for"),
                    Map.entry("presenter.Marks", "the ends of a lesson's sentences"),
                    Map.entry("presenter.SettingText", "the name of a class in a setting"),
                    Map.entry("picture.scene.Addresses", "the port in bootstrap.servers"),
                    Map.entry("picture.frames.parts.CardPart", "words, to break lines"),
                    Map.entry("picture.frames.clients.ChangedLog", "Kafka's name of an exception"),
                    Map.entry("picture.frames.clients.ClientState", "Kafka's name of an exception"),
                    Map.entry(
                            "picture.frames.clients.ClientSummary",
                            "a producer's rate, to shorten its unit"),
                    Map.entry(
                            "picture.frames.clients.ProducerSummary",
                            "a producer's rate, to shorten its unit"),
                    Map.entry("picture.frames.clients.AwaitedCopies", "the value of acks"),
                    Map.entry(
                            "picture.scene.PartitionPicks",
                            "the values of settings that are numbers"),
                    Map.entry(
                            "picture.signs.marks.SizeRuler",
                            "the values of cleanup.policy and of sizes"),
                    Map.entry(
                            "picture.scene.RecordNoun", "whether the name of a topic is a plural"),
                    Map.entry(
                            "picture.frames.geometry.RecordMeasures",
                            "a producer's keys, to measure them"),
                    Map.entry("run.player.GoalWatch", "a name in an expression"),
                    Map.entry("picture.scene.Exchange", "Kafka's name of an error"),
                    Map.entry("picture.frames.parts.WrappedPill", "words, to break lines"),
                    Map.entry("picture.messages.TrafficSequence", "what a person searches for"),
                    Map.entry(
                            "picture.messages.FrameDifference",
                            "names of fields in Kafka's protocol"),
                    Map.entry("picture.messages.FieldText", "names of fields in Kafka's protocol"),
                    Map.entry("picture.words.Mentions", "the names in a text, which become links"),
                    Map.entry(
                            "picture.messages.RequestWords", "names of fields in Kafka's protocol"),
                    Map.entry(
                            "picture.messages.DecidingFields",
                            "names of fields in Kafka's protocol"));

    @Test
    void noTextIsReadToFindOutWhatHappened() throws IOException, URISyntaxException {
        assertThat(reading()).isEqualTo(new TreeSet<>(ALLOWED.keySet()));
    }

    private static TreeSet<String> reading() throws IOException, URISyntaxException {
        Path root =
                Path.of(Main.class.getProtectionDomain().getCodeSource().getLocation().toURI())
                        .resolve("dev/vitrine");
        TreeSet<String> found = new TreeSet<>();
        for (String each : PACKAGES) {
            try (Stream<Path> files = Files.walk(root.resolve(each))) {
                files.filter(file -> file.toString().endsWith(".class"))
                        .filter(file -> readsText(parse(file)))
                        .map(file -> root.relativize(file).toString())
                        .map(name -> name.replaceFirst("(\\$.*)?\\.class$", "").replace('/', '.'))
                        .forEach(found::add);
            }
        }
        return found;
    }

    private static ClassModel parse(Path file) {
        try {
            return ClassFile.of().parse(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean readsText(ClassModel type) {
        return type.methods().stream().anyMatch(TextsAreNotReadBackTest::readsText);
    }

    private static boolean readsText(MethodModel method) {
        CodeModel code = method.code().orElse(null);
        if (code == null) {
            return false;
        }
        Instruction before = null;
        for (CodeElement each : code) {
            if (each instanceof InvokeInstruction call && readsText(call, before)) {
                return true;
            }
            if (each instanceof Instruction instruction) {
                before = instruction;
            }
        }
        return false;
    }

    /// The compiler turns a `switch` over strings into comparisons, too.
    private static boolean readsText(InvokeInstruction call, @Nullable Instruction before) {
        String owner = call.owner().asInternalName();
        String name = call.name().stringValue();
        return owner.startsWith("java/util/regex/")
                || (owner.equals("java/lang/String")
                        && (SEARCHES.contains(name)
                                || (name.equals("equals")
                                        && before instanceof ConstantInstruction constant
                                        && constant.constantValue() instanceof String text
                                        && !text.isEmpty())));
    }
}
