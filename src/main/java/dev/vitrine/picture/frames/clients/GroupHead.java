package dev.vitrine.picture.frames.clients;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardBadge;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.ClientDetail;
import dev.vitrine.picture.frames.parts.RightsWords;
import dev.vitrine.picture.frames.parts.Tooltips;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Membership;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.rules.GroupRule;
import dev.vitrine.picture.words.LagText;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Builds the badges and lines in the head and the foot of a group's frame, as far as their terms
/// are explained.
///
/// @param group null while no coordinator knows the group
/// @param colour the group's colour
public record GroupHead(String name, @Nullable GroupView group, Colour colour, StageScene scene) {

    /// Whether the whole frame shows a rebalance.
    boolean showsRebalance() {
        return group != null
                && group.state().isRebalancing()
                && scene.has(Feature.REBALANCE_STATE)
                && !scene.has(Feature.GROUP_DETAILS);
    }

    /// The badge with the group's state. Without the internals, only a rebalance or a missing
    /// coordinator gets a badge.
    List<CardBadge> badges() {
        Optional<Note> missing = rule().flatMap(GroupRule::withoutCoordinator);
        if (missing.isPresent()) {
            return List.of(CardBadge.of(missing.get()));
        }
        if (group == null || !scene.has(Feature.REBALANCE_STATE)) {
            return List.of();
        }
        if (showsRebalance()) {
            return rule().flatMap(GroupRule::rebalancing).map(CardBadge::of).stream().toList();
        }
        GroupState state = group.state();
        if (state.isRebalancing()) {
            return badge(say("REBALANCING"), Colour.WARNING_TEXT, Colour.WARNING);
        }
        String word = state.toString().toUpperCase(Locale.ROOT);
        Colour colour = state == GroupState.STABLE ? Colour.GOOD_TEXT : Colour.MUTED;
        return scene.has(Feature.GROUP_DETAILS) && !word.isEmpty()
                ? badge(word, colour, colour)
                : List.of();
    }

    private static List<CardBadge> badge(String word, Colour colour, Colour edge) {
        Paint paint = Paint.mix(edge, 0.5, Colour.STAGE);
        return List.of(new CardBadge(word, TextStyle.SMALL_STRONG, colour, paint));
    }

    /// The lines below the group's name. With the internals, their number does not depend on the
    /// group's state. If members are only counted, the last line has the count.
    List<CardPart> lines(DrawingBuilder drawing, ClientDetail detail, double width) {
        if (group == null || !scene.has(Feature.GROUP_DETAILS)) {
            boolean hasLine = scene.shows(Sign.GENERATION) || scene.shows(Sign.LAG);
            List<CardPart> lines = new ArrayList<>();
            if (group != null && isReferenced(Sign.GENERATION) && scene.allows(Sign.GENERATION)) {
                rule().flatMap(GroupRule::generation).map(GroupHead::pill).ifPresent(lines::add);
            } else if (hasLine && detail != ClientDetail.BARE) {
                lines.add(
                        scene.refersTo(Sign.LAG)
                                ? CardPart.Line.of(generationAndLag(), TextStyle.TITLE, colour)
                                : CardPart.Line.of(
                                        generationAndLag(), TextStyle.BODY, Colour.MUTED));
            }
            return lines;
        }
        List<CardPart> lines = new ArrayList<>();
        lines.add(CardPart.Line.firstThatFits(drawing, protocol(group), Colour.MUTED, width));
        if (detail != ClientDetail.BRIEF) {
            lines.add(new CardPart.GroupLag(group));
        }
        if (detail.countsMembers()) {
            String count = count(group, detail == ClientDetail.BRIEF);
            lines.add(CardPart.Line.of(count, TextStyle.BODY, Colour.TEXT));
        }
        return lines;
    }

    /// The lines that come and go. They stand below the cards, so that the cards do not move.
    List<CardPart> foot(DrawingBuilder drawing, double width) {
        List<CardPart> lines = new ArrayList<>();
        if (group == null || !scene.has(Feature.GROUP_DETAILS)) {
            rule().flatMap(GroupRule::protocol).map(GroupHead::pill).ifPresent(lines::add);
            lines.addAll(nobodyReads(drawing, width));
            lines.addAll(new RightsWords(drawing, scene).ofGroup(name, width));
        }
        return lines;
    }

    /// The height of the line that a lesson reserves below the name; 0 if it has none.
    static double lineHeight(StageScene scene) {
        if (scene.willShow(Sign.GENERATION)) {
            return CardPart.Pill.HEIGHT;
        }
        return scene.willShow(Sign.LAG) ? CardPart.Line.HEIGHT : 0;
    }

    private boolean isReferenced(Sign sign) {
        return scene.refersTo(sign, new Subject.OfGroup(name));
    }

    private static CardPart pill(Note note) {
        return new CardPart.Pill(CardBadge.of(note));
    }

    private Optional<GroupRule> rule() {
        return Optional.ofNullable(group).map(known -> new GroupRule(scene, known));
    }

    /// The content of the head and the foot as short notes.
    public List<Note> notes(DrawingBuilder drawing) {
        return Stream.concat(
                        new RightsWords(drawing, scene)
                                .ofGroup(name, ClientSummary.ONE_LINE).stream()
                                        .flatMap(part -> part.note().stream())
                                        .map(scene::marked),
                        rule().stream().flatMap(rule -> rule.all().stream()))
                .toList();
    }

    /// A pill that says that nobody reads, and below it the partitions that have no owner.
    private List<CardPart> nobodyReads(DrawingBuilder drawing, double width) {
        if (group == null || !scene.has(Feature.PARTITION_NAMES)) {
            return List.of();
        }
        List<TopicPartition> ids = Membership.unowned(group);
        boolean isEmptyGroup = group.members().isEmpty() && isReferenced(Sign.NOBODY_READS);
        if ((ids.isEmpty() && !isEmptyGroup)
                || !scene.snapshot().usage().assigners(name).isEmpty()) {
            return List.of();
        }
        List<CardPart> parts =
                new ArrayList<>(
                        List.of(
                                pill(
                                        GroupRule.nobodyReads(
                                                scene, "nobody-reads-" + name, name, ids))));
        if (!ids.isEmpty()) {
            parts.addAll(CardPart.Partitions.wrapped(drawing, scene, group, ids, width));
        }
        return parts;
    }

    public String title() {
        return say(
                group != null && group.isShared()
                        ? "share group %s"
                        : isBesideShareGroup() ? "consumer group %s" : "group %s",
                scene.nameOf(name));
    }

    private boolean isBesideShareGroup() {
        return scene.has(Feature.KINDS_OF_GROUPS)
                && scene.groups().stream().anyMatch(GroupView::isShared);
    }

    public DrawnElement element(Box frame) {
        Subject subject = new Subject.OfGroup(name);
        return new DrawnElement(
                        "group-" + name,
                        DrawnElement.Role.GROUP,
                        name,
                        group == null ? "" : group.state().toString(),
                        tip(),
                        frame,
                        subject)
                .with(SignMeaning.ofThing(colour, List.of(subject)));
    }

    String tip() {
        return group != null && scene.has(Feature.GROUP_DETAILS)
                ? Tooltips.of(group)
                : (title() + "\n" + generationAndLag()).strip();
    }

    /// The group's generation and lag, as far as their terms are explained.
    private String generationAndLag() {
        List<String> words = new ArrayList<>();
        if (group != null
                && !group.isShared()
                && group.generation() >= 0
                && scene.shows(Sign.GENERATION)) {
            words.add(say("generation %s", grouped(group.generation())));
        }
        rule().flatMap(GroupRule::lag).ifPresent(lag -> words.add(lag.forms().getFirst()));
        return String.join(" · ", words);
    }

    /// A line with the protocol, the assignor and the generation or epoch, in several forms,
    /// longest first.
    private static List<String> protocol(GroupView group) {
        if (group.protocol() == GroupProtocol.UNKNOWN || group.generation() < 0) {
            return List.of(say(group.protocol().message()));
        }
        if (group.protocol() != GroupProtocol.CLASSIC) {
            String epoch = say("epoch %s", group.generation());
            return List.of(
                    say(group.protocol().message()) + " · " + epoch,
                    (group.isShared() ? group.protocol().toString() : say("consumer"))
                            + " · "
                            + epoch,
                    epoch);
        }
        String generation = say("generation %s", group.generation());
        String classic = say("classic") + " · ";
        String assignor = group.assignor().isEmpty() ? "" : group.assignor() + " · ";
        return List.of(classic + assignor + generation, classic + generation, generation);
    }

    /// The number of members, and how many of them have no partitions.
    private static String count(GroupView group, boolean withLag) {
        int members = group.members().size();
        long idle = group.members().stream().filter(each -> each.assignment().isEmpty()).count();
        return say("%s {member|members}", grouped(members))
                + (idle == 0 || !group.hasConsumers() ? "" : " · " + say("%s idle", grouped(idle)))
                + (withLag ? " · " + say("lag %s", LagText.total(group.lags())) : "");
    }
}
