package dev.vitrine.ui.catalogue;

import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.paint.Theme;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.Catalogue.Entry;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/// Creates the card of a lesson when it is first needed, and keeps it until its content changes.
final class LessonCards {
    private record Content(Entry lesson, boolean isNext, List<AnswerSheet.Entry> answers) {}

    private final LessonAccess access;
    private final BiConsumer<LessonCard, Boolean> onHover;
    private final Map<Content, LessonCard> cards = new HashMap<>();
    private List<AnswerSheet.Entry> answers = List.of();
    private @Nullable Entry next;
    private Theme theme = Theme.DARK;
    private double resolution = 1;

    /// @param onHover gets a card, and whether the pointer has entered or left it
    LessonCards(LessonAccess access, BiConsumer<LessonCard, Boolean> onHover) {
        this.access = access;
        this.onHover = onHover;
    }

    /// Drops the cards that are out of date. A card without a stored picture is always dropped,
    /// because an edit can change the picture and leave the entry equal.
    void update(Catalogue all) {
        next = all.next().orElse(null);
        answers = access.answers().get();
        List<Entry> listed = all.entries();
        cards.keySet()
                .removeIf(each ->
                        !listed.contains(each.lesson())
                                || !each.equals(content(each.lesson()))
                                || !access.hasPicture().test(each.lesson().file()));
    }

    void clear() {
        cards.clear();
    }

    LessonCard of(Entry lesson) {
        return cards.computeIfAbsent(content(lesson), this::create);
    }

    private Content content(Entry lesson) {
        return new Content(
                lesson,
                lesson.equals(next),
                answers.stream()
                        .filter(answer -> answer.isJudged() && answer.lesson().equals(lesson.id()))
                        .toList());
    }

    private LessonCard create(Content content) {
        LessonCard card =
                new LessonCard(content.lesson(), content.isNext(), content.answers(), access);
        card.applyTheme(theme, resolution);
        card.hoverProperty().subscribe((_, isOver) -> onHover.accept(card, isOver));
        return card;
    }

    /// @param factor window pixels per pixel of a card
    void applyTheme(Theme now, double factor) {
        theme = now;
        resolution = factor;
        cards.values().forEach(card -> card.applyTheme(now, factor));
    }
}
