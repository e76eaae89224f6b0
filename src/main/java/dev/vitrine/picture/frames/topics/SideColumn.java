package dev.vitrine.picture.frames.topics;

import dev.vitrine.picture.shapes.Box;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Lays out and draws the programs on one side of the topics, with their arrows. Where possible, a
/// card spans from its first to its last topic, so that its arrows are straight.
final class SideColumn {
    private static final double GAP = 10;

    /// From an arrow to the upper and lower edge of a program's card.
    private static final double INSET = 18;

    private static final double ARROWS_APART = 16;

    private final Sheet sheet;
    private final Box room;
    private final Map<TopicCard, Box> topics;
    private final List<Arrow> arrows = new ArrayList<>();
    private final List<ProgramCard> cards;
    private final List<Box> boxes = new ArrayList<>();

    /// @param room the bounds of the column. Cards that do not fit continue below it
    /// @param topics the topics' cards with their bounds, from the top down
    SideColumn(Sheet sheet, List<Program> programs, Box room, Map<TopicCard, Box> topics) {
        this.sheet = sheet;
        this.room = room;
        this.topics = topics;
        List<String> names = topics.keySet().stream().map(TopicCard::name).toList();
        List<Program> ordered =
                programs.stream()
                        .sorted(
                                Comparator.<Program>comparingInt(each -> first(each, names))
                                        // Of two programs with the same first topic, the one with
                                        // more topics is lower.
                                        .thenComparingInt(
                                                each -> each.reads().size() + each.writes().size()))
                        .toList();
        topics.forEach((topic, box) -> addArrows(ordered, topic, box));
        cards = ordered.stream().map(each -> new ProgramCard(sheet, each, room.width())).toList();
        placeCards();
    }

    private static int first(Program program, List<String> topics) {
        for (int i = 0; i < topics.size(); i++) {
            if (program.reads().contains(topics.get(i))
                    || program.writes().contains(topics.get(i))) {
                return i;
            }
        }
        return topics.size();
    }

    /// Spreads the arrows of a topic over the edge of its card.
    private void addArrows(List<Program> programs, TopicCard topic, Box box) {
        List<Arrow> its = new ArrayList<>();
        for (Program program : programs) {
            if (program.writes().contains(topic.name())) {
                its.add(new Arrow(program, topic, true, 0));
            }
            if (program.reads().contains(topic.name())) {
                its.add(new Arrow(program, topic, false, 0));
            }
        }
        for (int i = 0; i < its.size(); i++) {
            double y = Math.rint(box.y() + box.height() * (i + 0.5) / its.size());
            arrows.add(new Arrow(its.get(i).program(), topic, its.get(i).writes(), y));
        }
    }

    private List<Arrow> arrowsOf(ProgramCard card) {
        return arrows.stream().filter(arrow -> arrow.program().equals(card.program())).toList();
    }

    /// The range of y in which a card's arrows touch the topics; the middle of the column if the
    /// card has no arrows.
    private DoubleSummaryStatistics span(ProgramCard card) {
        DoubleSummaryStatistics span =
                arrowsOf(card).stream().mapToDouble(Arrow::topicY).summaryStatistics();
        if (span.getCount() == 0) {
            span.accept(room.centreY());
        }
        return span;
    }

    private void placeCards() {
        double free = room.y();
        for (int i = 0; i < cards.size(); i++) {
            ProgramCard card = cards.get(i);
            DoubleSummaryStatistics span = span(card);
            // The preferred top does not depend on the height, so the name stays when a card grows.
            double top = Math.max(free, span.getMin() - INSET - GAP);
            double next =
                    i + 1 < cards.size()
                            ? span(cards.get(i + 1)).getMin() - INSET - GAP
                            : Double.MAX_VALUE;
            top = Math.max(free, Math.min(top, next - card.height()));
            double bottom = Math.max(top + card.height(), Math.min(span.getMax() + INSET, next));
            boxes.add(new Box(room.x(), Math.rint(top), room.width(), Math.ceil(bottom - top)));
            free = boxes.getLast().bottom() + GAP;
        }
        pullUp();
    }

    /// Moves cards that end below the column into the free space above them.
    private void pullUp() {
        double needed = cards.stream().mapToDouble(card -> card.height() + GAP).sum() - GAP;
        double limit = Math.max(room.bottom(), room.y() + needed);
        for (int i = boxes.size() - 1; i >= 0 && boxes.get(i).bottom() > limit; i--) {
            double top = Math.min(boxes.get(i).y(), limit - cards.get(i).height());
            boxes.set(i, new Box(room.x(), top, room.width(), limit - top));
            limit = top - GAP;
        }
    }

    /// The lower edge of the last card.
    double bottom() {
        return boxes.isEmpty() ? room.y() : boxes.getLast().bottom();
    }

    void draw() {
        Map<Arrow, Double> ends = new LinkedHashMap<>();
        for (int i = 0; i < cards.size(); i++) {
            addEnds(arrowsOf(cards.get(i)), boxes.get(i), ends);
        }
        ends.forEach((arrow, programY) -> {
            Box topic = topics.getOrDefault(arrow.topic(), room);
            boolean isLeft = room.x() < topic.x();
            boolean hasWord =
                    programY == arrow.topicY()
                            && ends.entrySet().stream()
                                    .noneMatch(other ->
                                            other.getKey().crossesWordOf(arrow, other.getValue()));
            arrow.draw(
                    sheet,
                    isLeft ? topic.x() : topic.right(),
                    isLeft ? room.right() : room.x(),
                    programY,
                    hasWord);
        });
        for (int i = 0; i < cards.size(); i++) {
            ProgramCard card = cards.get(i);
            card.draw(boxes.get(i));
            for (Arrow arrow : arrowsOf(card)) {
                if (ends.getOrDefault(arrow, 0.0) == arrow.topicY()) {
                    card.explain(arrow, boxes.get(i));
                }
            }
        }
    }

    /// Stores in `ends` the y at which each arrow touches the card. Arrows keep their order, and
    /// are straight if possible.
    private static void addEnds(List<Arrow> arrows, Box card, Map<Arrow, Double> ends) {
        double last = card.bottom() - INSET + 2;
        double free = card.y() + INSET - 2;
        double apart = Math.min(ARROWS_APART, (last - free) / Math.max(1, arrows.size() - 1));
        for (int i = 0; i < arrows.size(); i++) {
            double latest = last - (arrows.size() - 1 - i) * apart;
            double y = Math.max(free, Math.min(arrows.get(i).topicY(), latest));
            ends.put(arrows.get(i), y);
            free = y + apart;
        }
    }
}
