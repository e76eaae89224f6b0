package dev.vitrine.picture.signs.rules;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Observation;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.picture.words.LagText;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What there is to say about a whole group, and about its lag and its owner in each partition.
public record GroupRule(StageScene scene, GroupView group) {
    /// For its heading, the most important first.
    public List<Note> all() {
        return Stream.of(rebalancing().or(this::rebalanced), lag(), generation(), protocol())
                .flatMap(Optional::stream)
                .toList();
    }

    private Ink ink() {
        return ClientColours.ink(group);
    }

    private Subject subject() {
        return new Subject.OfGroup(group.name());
    }

    private Optional<Note> note(String what, Look look, Sign sign, Ink ink, String text) {
        return Optional.of(
                scene.note(
                        what + "-" + group.name(),
                        look,
                        SignMeaning.of(sign, ink, subject()),
                        text));
    }

    public Optional<Note> rebalancing() {
        return note(
                        "state-group",
                        Look.FILLED_PILL,
                        Sign.STATE,
                        Ink.WARNING_TEXT,
                        say("rebalancing"))
                .filter(_ ->
                        group.state().isRebalancing() && scene.options().explains(Term.REBALANCE));
    }

    /// What has just happened to it, or else how old the last answer about a watched group is.
    private Optional<Note> rebalanced() {
        Observation seen = scene.snapshot().diagnostics().observation();
        if (seen != null) {
            return Optional.ofNullable(seen.silentGroups().get(group.name()))
                    .flatMap(atMs ->
                            note(
                                    "age",
                                    Look.FILLED_PILL,
                                    Sign.NOTE,
                                    Ink.WARNING_TEXT,
                                    say("%s s old", (seen.poll().atMs() - atMs) / 1_000)));
        }
        return note("rebalanced", Look.FILLED_PILL, Sign.NOTE, Ink.ACCENT, say("rebalanced"))
                .filter(_ -> scene.traces().hasRebalanced(group));
    }

    public Optional<Note> generation() {
        return note(
                        "generation",
                        Look.PILL,
                        Sign.GENERATION,
                        ink(),
                        say("generation %s", grouped(group.generation())))
                .filter(Note::isNamed);
    }

    public Optional<Note> protocol() {
        return note("protocol", Look.PILL, Sign.PROTOCOL, ink(), say(group.protocol().message()))
                .filter(Note::isNamed);
    }

    public Optional<Note> lag() {
        return scene.options().explains(Term.LAG)
                        && group.isLagKnown()
                        && scene.chapterWants(Sign.LAG)
                ? Optional.of(
                        scene.note(
                                "lag-" + group.name(),
                                Look.STRONG,
                                new SignMeaning(Sign.LAG, about(), null, ink()),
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

    /// Its lag in a partition. A share group has no flag, so its start offset follows if a text
    /// refers to it.
    public List<Note> lagIn(PartitionView partition) {
        TopicPartition id = partition.id();
        Lag lag =
                group.lags().stream().filter(each -> each.id().equals(id)).findFirst().orElse(null);
        if (lag == null) {
            return List.of();
        }
        List<Subject> about = about();
        about.add(new Subject.OfReplica(id.topic(), id.partition(), partition.leader()));
        String at = "-" + id + "-" + group.name();
        Note note;
        if (lag.lag() == Lag.UNKNOWN) {
            note =
                    Note.of(
                            "lag" + at,
                            Look.QUIET,
                            new SignMeaning(Sign.NOTE, about, null, Ink.MUTED),
                            "–");
        } else if (lag.committed() > partition.logEnd() && !scene.options().isLesson()) {
            note =
                    Note.of(
                            "lag" + at,
                            Look.STRONG,
                            new SignMeaning(Sign.NOTE, about, null, Ink.WARNING_TEXT),
                            say("beyond the end"),
                            "!");
        } else {
            note =
                    scene.note(
                            "lag" + at,
                            lag.lag() == 0 ? Look.QUIET : Look.STRONG,
                            new SignMeaning(
                                            Sign.LAG,
                                            about,
                                            null,
                                            lag.lag() == 0 ? Ink.MUTED : ink())
                                    .at(lag.committed(), lag.highWatermark()),
                            say("lag %s", grouped(lag.lag())),
                            grouped(lag.lag()));
        }
        List<Note> all = new ArrayList<>();
        if (note.isNamed()
                || (scene.options().explains(Term.LAG)
                        && (lag.lag() > 0
                                || (scene.chapterWants(Sign.LAG)
                                        && (lag.lag() == 0 || partition.highWatermark() > 0))))) {
            all.add(note.withTip(LagText.tip(lag)));
        }
        SignMeaning start = new SignMeaning(Sign.COMMITTED, about, null, ink());
        if (group.isShared() && lag.committed() >= 0 && scene.options().refersTo(start)) {
            all.add(
                    scene.note(
                            "committed" + at,
                            Look.STRONG,
                            start,
                            say("done up to %s", grouped(lag.committed()))));
        }
        return all;
    }

    /// @param former the client that owned it until the last rebalance
    public Note moved(TopicPartition id, String former) {
        return Note.of(
                "moved-" + id + "-" + group.name(),
                Look.FILLED_PILL,
                SignMeaning.of(
                        Sign.NOTE,
                        Ink.ACCENT,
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
                    new SignMeaning(Sign.NOTE, about, null, Ink.MUTED),
                    view.state().isRebalancing() ? say("owner not visible") : say("no member"),
                    "?");
        }
        return scene.note(
                id,
                Look.STRONG,
                new SignMeaning(Sign.NOBODY_READS, about, null, Ink.WARNING_TEXT),
                say("nobody reads"),
                say("nobody"));
    }
}
