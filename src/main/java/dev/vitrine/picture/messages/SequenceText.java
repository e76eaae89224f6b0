package dev.vitrine.picture.messages;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.messages.Sequence.Actor;
import dev.vitrine.picture.messages.Sequence.Heading;
import dev.vitrine.picture.messages.Sequence.Leg;
import dev.vitrine.picture.messages.Sequence.Mark;
import dev.vitrine.picture.messages.Sequence.Row;
import dev.vitrine.picture.messages.Sequence.Sent;
import dev.vitrine.support.text.Mermaid;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes a [Sequence] as plain text, or as a Mermaid diagram (https://mermaid.js.org/).
public record SequenceText(Sequence sequence) {
    /// Mermaid refuses large diagrams. The newest rows are kept.
    static final int MERMAID_ROWS_MAX = 400;

    private static final int MERMAID_CHARS_MAX = 120;

    /// The title, a line for each row, and the note.
    public String plain() {
        return Stream.of(
                        Stream.of(sequence.title()),
                        sequence.rows().stream().map(this::of),
                        Stream.of(sequence.note()))
                .flatMap(lines -> lines)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /// Such as `shop → broker 1: who leads orders-1? (Metadata)`.
    public String of(Row row) {
        return switch (row) {
            case Heading(int _, String text) -> text;
            case Mark mark ->
                    sequence.nameOf(mark.actor()) + ": " + withTerm(mark.words(), mark.term());
            case Sent sent ->
                    names(sent, Leg::from)
                            + " → "
                            + names(sent, Leg::to)
                            + ": "
                            + withTerm(sent.words(), sent.term());
        };
    }

    private String names(Sent sent, Function<Leg, Subject> end) {
        return sent.legs().stream()
                .map(end)
                .distinct()
                .map(sequence::nameOf)
                .collect(Collectors.joining(", "));
    }

    private static String withTerm(String words, String term) {
        return term.isEmpty() ? words : words + " (" + term + ")";
    }

    public String mermaid() {
        List<String> lines = new ArrayList<>();
        List<Actor> actors = sequence.actors();
        for (int i = 0; i < Math.max(1, actors.size()); i++) {
            String name = actors.isEmpty() ? sequence.title() : actors.get(i).name();
            lines.add("participant p" + i + " as " + escaped(name));
        }
        String overAll = "Note over p0" + (actors.size() > 1 ? ",p" + (actors.size() - 1) : "");
        int older = Math.max(0, sequence.rows().size() - MERMAID_ROWS_MAX);
        if (older > 0) {
            lines.add(overAll + ": " + escaped(say("+ %s older", older)));
        }
        for (Row row : sequence.rows().subList(older, sequence.rows().size())) {
            switch (row) {
                case Heading(int _, String text) -> lines.add(overAll + ": " + escaped(text));
                case Mark mark ->
                        lines.add(
                                "Note over "
                                        + idOf(mark.actor())
                                        + ": "
                                        + escaped(withTerm(mark.words(), mark.term())));
                case Sent sent -> sent.legs().forEach(leg -> lines.add(arrow(sent, leg)));
            }
        }
        return lines.stream().collect(Collectors.joining("\n    ", "sequenceDiagram\n    ", "\n"));
    }

    private String arrow(Sent sent, Leg leg) {
        String line =
                switch (sent.form()) {
                    case REQUEST -> "->>";
                    case FAILED -> "-x";
                    case ANSWER -> sent.isBad() ? "--x" : "-->>";
                };
        return idOf(leg.from())
                + line
                + idOf(leg.to())
                + ": "
                + escaped(withTerm(sent.words(), sent.term()));
    }

    private String idOf(Subject party) {
        return "p" + sequence.columnOf(party);
    }

    private static String escaped(String words) {
        return Mermaid.escaped(
                words.length() <= MERMAID_CHARS_MAX
                        ? words
                        : words.substring(0, MERMAID_CHARS_MAX) + "…");
    }
}
