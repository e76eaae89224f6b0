package dev.vitrine.picture.signs;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.List;
import java.util.stream.Stream;

/// A label about a subject on the stage, not yet positioned.
///
/// @param id of the note's element
/// @param forms alternative texts, the longest first
/// @param isReferenced whether a text of the lesson refers to the note
/// @param tip empty for none. With a tip, a click selects the note's first subject
public record Note(
        String id,
        List<String> forms,
        Look look,
        SignMeaning meaning,
        Anchor at,
        boolean isReferenced,
        String tip) {
    /// A narrower element is hard to point at.
    private static final double WIDTH_MIN = 14;

    public enum Look {
        /// For names and roles.
        QUIET,
        STRONG,
        /// A small filled pill that takes no more space in its line than [#STRONG].
        BADGE,
        PILL,
        /// For news.
        FILLED_PILL,
        /// A filled pill as wide as its records.
        BAR,
        /// A filled pill, and a frame around its records.
        FRAME,
        /// A label in a bracket along its records.
        BRACKET;

        boolean isBracket() {
            return this == BRACKET;
        }

        boolean isPill() {
            return this != QUIET && this != STRONG && this != BADGE && !isBracket();
        }

        TextStyle style() {
            return this == QUIET ? TextStyle.BODY : TextStyle.STRONG;
        }
    }

    public static Note of(String id, Look look, SignMeaning meaning, String... forms) {
        return new Note(id, List.of(forms), look, meaning, Anchor.NAME, false, "");
    }

    public Note alsoAbout(List<Subject> more) {
        SignMeaning both =
                new SignMeaning(
                        meaning.sign(),
                        meaning.isThing(),
                        Stream.concat(meaning.about().stream(), more.stream()).distinct().toList(),
                        meaning.offsets(),
                        meaning.colour());
        return new Note(id, forms, look, both, at, isReferenced, tip);
    }

    public Note withTip(String words) {
        return new Note(id, forms, look, meaning, at, isReferenced, words);
    }

    public Note referenced(boolean isReferencedNow) {
        return new Note(id, forms, look, meaning, at, isReferencedNow, tip);
    }

    /// A copy anchored at a range of records, with the first offset appended to its id.
    ///
    /// @param to exclusive
    public Note over(long from, long to) {
        return new Note(id + "-" + from, forms, look, meaning, at, isReferenced, tip)
                .along(from, to);
    }

    /// Like [#over], but keeps the id. For a note that a log has only once.
    public Note along(long from, long to) {
        String group =
                meaning.about().getFirst() instanceof Subject.OfGroup(String name) ? name : "";
        Range offsets = new Range(from, to);
        Anchor cells = new Anchor.Cells(offsets, group, offsets);
        return new Note(id, forms, look, meaning.at(from, to), cells, isReferenced, tip);
    }

    /// A copy that knows which of its records are drawn as cells.
    Note within(Range shown) {
        return at instanceof Anchor.Cells(Range offsets, String group, Range _)
                ? new Note(
                        id,
                        forms,
                        look,
                        meaning,
                        new Anchor.Cells(offsets, group, shown),
                        isReferenced,
                        tip)
                : this;
    }

    /// A copy anchored after the last record of its log.
    public Note after(Range offsets) {
        return at(new Anchor.End(offsets), offsets);
    }

    /// A copy anchored at the gap before a record.
    public Note before(long offset) {
        return new Note(id, forms, look, meaning, new Anchor.Gap(offset), isReferenced, tip);
    }

    public Note atTruncated(Range offsets) {
        return at(new Anchor.Truncated(offsets), offsets);
    }

    private Note at(Anchor anchor, Range offsets) {
        return new Note(
                id,
                forms,
                look,
                meaning.at(offsets.from(), offsets.to()),
                anchor,
                isReferenced,
                tip);
    }

    /// A copy that is drawn as plain text, without a pill or a bracket.
    public Note plain() {
        return new Note(
                id, forms, look == Look.QUIET ? look : Look.STRONG, meaning, at, isReferenced, tip);
    }

    /// The key for animation. A partition's leader badge has the same id on every broker, so it
    /// moves to the new leader.
    ShapeKey key() {
        return meaning.sign() == Sign.LEADER
                        && meaning.about().getFirst()
                                instanceof Subject.OfReplica(String topic, int number, int node)
                ? ShapeKey.ofLeader(new TopicPartition(topic, number), node)
                : ShapeKey.of(id);
    }

    /// @param text the form that is shown
    public DrawnElement element(String text, Box box) {
        boolean hasTip = !tip.isEmpty();
        double width = Math.max(WIDTH_MIN, box.width());
        Sign sign = meaning.sign();
        return new DrawnElement(
                        id,
                        hasTip ? DrawnElement.Role.READING : DrawnElement.Role.SIGN,
                        text,
                        hasTip && sign != null ? sign.name() : "",
                        tip,
                        new Box(box.centreX() - width / 2, box.y(), width, box.height()),
                        hasTip ? meaning.about().getFirst() : null)
                .with(meaning);
    }
}
