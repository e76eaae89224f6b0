package dev.vitrine.export.web;

import dev.vitrine.export.handout.Html;
import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.lesson.file.Glossary.Mention;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.presenter.EntryText;
import dev.vitrine.presenter.Marks;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Writes the texts of one moment as HTML. It marks the phrases that refer to the stage, and links
/// glossary terms.
final class MarkedText {
    private final Html html;
    private final Glossary glossary;
    private final List<ReferencedElements> named;
    private final List<GlossaryTerm> introduced;

    /// The terms that are linked already. Only the first mention of a term is a link.
    private final Set<GlossaryTerm> linked = new HashSet<>();

    /// @param named the referenced elements; an index in this list ties a phrase to its rings on
    ///   the stage
    /// @param introduced the terms that the lesson explains
    MarkedText(
            Html html,
            Glossary glossary,
            List<ReferencedElements> named,
            List<GlossaryTerm> introduced) {
        this.introduced = introduced;
        this.html = html;
        this.glossary = glossary;
        this.named = named;
    }

    /// Writes nothing for an empty text.
    void paragraph(String text, String style) {
        if (text.isEmpty()) {
            return;
        }
        Marks marks =
                Marks.choose(
                        text,
                        named.stream()
                                .map(ReferencedElements::reference)
                                .filter(each -> each.text().equals(text))
                                .toList(),
                        glossary.mentions(text).stream()
                                .filter(each -> !linked.contains(each.term()))
                                .toList(),
                        introduced);
        List<Mention> terms = marks.terms();
        terms.forEach(each -> linked.add(each.term()));
        html.open("p", "class", style);
        int at = 0;
        for (int i = 0; i < named.size(); i++) {
            Reference reference = named.get(i).reference();
            int from = reference.before().length();
            if (marks.references().contains(reference) && from >= at) {
                part(text, at, from, terms);
                at = from + reference.phrase().length();
                String color = "color:" + PageColors.of(named.get(i).colour());
                html.open("mark", "data-phrase", "" + i, "tabindex", "-1", "style", color);
                part(text, from, at, terms);
                html.closeInline("mark");
            }
        }
        part(text, at, text.length(), terms);
        html.close("p");
    }

    /// Writes a paragraph in which every glossary term is a link.
    void list(String text, String style) {
        html.open("p", "class", style);
        part(text, 0, text.length(), glossary.mentions(text));
        html.close("p");
    }

    private void part(String text, int from, int to, List<Mention> terms) {
        int at = from;
        for (Mention each : terms) {
            int begin = Math.max(from, each.from());
            int end = Math.min(to, each.to());
            if (begin < end) {
                String meaning =
                        glossary.name(each.term())
                                + ": "
                                + String.join(
                                        "\n", EntryText.paragraphs(glossary.entry(each.term())));
                html.plainText(text.substring(at, begin))
                        .open("button", "class", "term", "data-term", meaning)
                        .plainText(text.substring(begin, end))
                        .closeInline("button");
                at = end;
            }
        }
        html.plainText(text.substring(at, to));
    }
}
