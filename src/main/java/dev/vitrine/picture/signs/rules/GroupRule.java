package dev.vitrine.picture.signs.rules;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.Observation;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.picture.words.LagText;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Creates the notes on a whole group, and on its lag and owner in each partition.
public record GroupRule(StageScene scene, GroupView group) {
    /// The notes for the group's heading, the most important first.
    public List<Note> all() {
        return Stream.of(
                        withoutCoordinator().or(this::rebalancing).or(this::rebalanced),
                        lag(),
                        generation(),
                        protocol())
                .flatMap(Optional::stream)
                .toList();
    }

    private Colour colour() {
        return ClientColours.colour(group);
    }

    private Subject subject() {
        return new Subject.OfGroup(group.name());
    }

    private Optional<Note> note(String what, Look look, Sign sign, Colour colour, String text) {
        return Optional.of(
                scene.note(
                        what + "-" + group.name(),
                        look,
                        SignMeaning.of(sign, colour, subject()),
                        text));
    }

    public Optional<Note> withoutCoordinator() {
        return note(
                        "no-coordinator",
                        Look.FILLED_PILL,
                        Sign.GROUP_COORDINATOR,
                        Colour.WARNING_TEXT,
                        say("no coordinator"))
                .filter(_ -> scene.showsCoordinators() && !scene.hasCoordinator(group));
    }

    private Note news(String what, Colour colour, String text) {
        return Note.of(
                what + "-" + group.name(),
                Look.FILLED_PILL,
                SignMeaning.ofWords(colour, subject()),
                text);
    }

    public Optional<Note> rebalancing() {
        return note(
                        "state-group",
                        Look.FILLED_PILL,
                        Sign.STATE,
                        Colour.WARNING_TEXT,
                        say("rebalancing"))
                .filter(_ -> group.state().isRebalancing() && scene.has(Feature.REBALANCE_STATE));
    }

    /// The note that the group has just rebalanced. In a watched cluster, the age of the last
    /// answer about a silent group instead.
    private Optional<Note> rebalanced() {
        Observation seen = scene.snapshot().diagnostics().observation();
        if (seen != null) {
            return Optional.ofNullable(seen.silentGroups().get(group.name()))
                    .map(atMs ->
                            news(
                                    "age",
                                    Colour.WARNING_TEXT,
                                    say("%s s old", (seen.poll().atMs() - atMs) / 1_000)));
        }
        return Optional.of(news("rebalanced", Colour.ACCENT, say("rebalanced")))
                .filter(_ -> scene.traces().hasRebalanced(group));
    }

    public Optional<Note> generation() {
        return note(
                        "generation",
                        Look.PILL,
                        Sign.GENERATION,
                        colour(),
                        say("generation %s", grouped(group.generation())))
                .filter(Note::isReferenced);
    }

    public Optional<Note> protocol() {
        return note("protocol", Look.PILL, Sign.PROTOCOL, colour(), say(group.protocol().message()))
                .filter(Note::isReferenced)
                .or(this::quietProtocol);
    }

    /// A stage whose menu can change the protocol names it at rest.
    private Optional<Note> quietProtocol() {
        if (!scene.has(Feature.PROTOCOL_AT_REST)
                || group.members().isEmpty()
                || !group.hasConsumers()
                || group.isShared()) {
            return Optional.empty();
        }
        Message name =
                group.protocol() != GroupProtocol.CLASSIC
                        ? group.protocol().message()
                        : group.assignor().equals("cooperative-sticky")
                                ? Message.of("classic, cooperative")
                                : group.protocol().message();
        return Optional.of(
                Note.of(
                        "protocol-" + group.name(),
                        Look.QUIET,
                        SignMeaning.of(Sign.PROTOCOL, Colour.MUTED, about()),
                        say(name)));
    }

    public Optional<Note> lag() {
        return group.isLagKnown()
                        && scene.shows(Sign.LAG, subject())
                        && scene.details().ofGroup(group.name())
                ? Optional.of(
                        scene.note(
                                "lag-" + group.name(),
                                Look.STRONG,
                                SignMeaning.of(Sign.LAG, colour(), about()),
                                say("lag %s", LagText.total(group.lags()))))
                : Optional.empty();
    }

    /// The group and its consumers.
    private List<Subject> about() {
        List<Subject> about = new ArrayList<>(List.of(subject()));
        scene.snapshot().clients().stream()
                .filter(client -> client.group().equals(group.name()))
                .forEach(client -> about.add(new Subject.OfClient(client.name())));
        return about;
    }

    /// The notes on the group's lag in a partition. A share group has no flag, so its start offset
    /// is added if a text refers to it.
    public List<Note> lagIn(PartitionView partition) {
        TopicPartition id = partition.id();
        Lag lag = group.lag(id);
        if (lag == null) {
            return List.of();
        }
        List<Subject> about = about();
        about.add(new Subject.OfReplica(id.topic(), id.partition(), partition.leader()));
        String at = "-" + id + "-" + group.name();
        Note note;
        if (lag.lag() == Lag.UNKNOWN) {
            note = Note.of("lag" + at, Look.QUIET, SignMeaning.ofWords(Colour.MUTED, about), "–");
        } else if (lag.committed() > partition.logEnd() && scene.has(Feature.ALL_LAGS)) {
            note =
                    Note.of(
                            "lag" + at,
                            Look.STRONG,
                            SignMeaning.ofWords(Colour.WARNING_TEXT, about),
                            say("beyond the end"),
                            "!");
        } else {
            note =
                    scene.note(
                            "lag" + at,
                            lag.lag() == 0 ? Look.QUIET : Look.STRONG,
                            SignMeaning.of(
                                            Sign.LAG,
                                            lag.lag() == 0 ? Colour.MUTED : colour(),
                                            about)
                                    .at(lag.committed(), lag.highWatermark()),
                            say("lag %s", grouped(lag.lag())),
                            grouped(lag.lag()));
        }
        List<Note> all = new ArrayList<>();
        if (note.isReferenced()
                || (scene.allows(Sign.LAG)
                        && scene.details().ofLag(group.name(), lag.lag())
                        && (lag.lag() > 0
                                || (scene.shows(Sign.LAG)
                                        && (lag.lag() == 0 || partition.highWatermark() > 0))))) {
            all.add(note.withTip(LagText.tip(lag)));
        }
        SignMeaning start = SignMeaning.of(Sign.COMMITTED, colour(), about);
        if (group.isShared() && lag.committed() >= 0 && scene.refersTo(start)) {
            all.add(
                    scene.note(
                            "committed" + at,
                            Look.STRONG,
                            start,
                            say("done up to %s", grouped(lag.committed()))));
        }
        return all;
    }

    /// @param former the client that owned the partition until the last rebalance
    public Note moved(TopicPartition id, String former) {
        return Note.of(
                "moved-" + id + "-" + group.name(),
                Look.FILLED_PILL,
                SignMeaning.ofWords(
                        Colour.ACCENT,
                        subject(),
                        new Subject.OfPartition(id.topic(), id.partition())),
                say("taken from %s", scene.nameOf(former)),
                say("took over"));
    }

    /// @param id of the note
    public static Note nobodyReads(
            StageScene scene, String id, String group, List<TopicPartition> partitions) {
        List<Subject> about = new ArrayList<>(List.of(new Subject.OfGroup(group)));
        partitions.forEach(
                each -> about.add(new Subject.OfPartition(each.topic(), each.partition())));
        GroupView view = scene.snapshot().group(group);
        // Kafka describes no assignment during a rebalance, and no consumer that uses assign().
        if (scene.snapshot().isWatched() && view != null) {
            return scene.note(
                    id,
                    Look.QUIET,
                    SignMeaning.ofWords(Colour.MUTED, about),
                    view.state().isRebalancing() ? say("owner not visible") : say("no member"),
                    "?");
        }
        return scene.note(
                id,
                Look.STRONG,
                SignMeaning.of(Sign.NOBODY_READS, Colour.WARNING_TEXT, about),
                say("nobody reads"),
                say("nobody"));
    }
}
