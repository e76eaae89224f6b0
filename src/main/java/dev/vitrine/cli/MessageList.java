package dev.vitrine.cli;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.model.projection.news.ArrowText;
import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.support.text.Mermaid;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes episodes with their phases and messages, as text or as a Mermaid sequence diagram.
///
/// @param episodes of this run, oldest first
public record MessageList(Recording run, List<Episode> episodes) {
    /// The first line of the text, in each language.
    private static final String TITLE = "Vitrine messages";

    public String text() {
        StringBuilder text = new StringBuilder(TITLE + "\n");
        for (Episode episode : episodes) {
            Snapshot after = after(episode);
            text.append('\n').append(oneLine(heading(episode, after))).append('\n');
            for (int i = 0; i < episode.phases().size(); i++) {
                Phase phase = episode.phases().get(i);
                text.append("  ").append(oneLine(heading(episode, i, after))).append('\n');
                for (Arrow arrow : phase.arrows()) {
                    String line =
                            "%s %s %s: %s"
                                    .formatted(
                                            name(arrow.from(), after),
                                            switch (arrow.kind().form()) {
                                                case REQUEST -> "->";
                                                case ANSWER -> "-->";
                                                case FAILED -> "-x";
                                            },
                                            name(arrow.to(), after),
                                            words(arrow));
                    text.append("      ").append(oneLine(line)).append('\n');
                }
            }
        }
        return episodes.isEmpty()
                ? text + say("No failover and no rebalance so far.") + "\n"
                : text.toString();
    }

    public String mermaid() {
        Snapshot end = run.at(run.size());
        List<Subject> parties =
                episodes.stream()
                        .flatMap(each -> each.phases().stream())
                        .flatMap(each -> each.arrows().stream())
                        .flatMap(each -> Stream.of(each.from(), each.to()))
                        .distinct()
                        .sorted(
                                Comparator.comparingInt(each ->
                                        each instanceof Subject.OfNode(int node) ? node : -1))
                        .toList();
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < Math.max(1, parties.size()); i++) {
            lines.add(
                    "participant p%s as %s"
                            .formatted(
                                    i,
                                    Mermaid.escaped(
                                            parties.isEmpty()
                                                    ? say("cluster")
                                                    : name(parties.get(i), end))));
        }
        String over =
                parties.size() > 1
                        ? "Note over p0,p" + (parties.size() - 1) + ": "
                        : "Note over p0: ";
        for (Episode episode : episodes) {
            Snapshot after = after(episode);
            lines.add(over + Mermaid.escaped(heading(episode, after)));
            for (int i = 0; i < episode.phases().size(); i++) {
                lines.add(over + Mermaid.escaped(heading(episode, i, after)));
                for (Arrow arrow : episode.phases().get(i).arrows()) {
                    lines.add(
                            "p%s%sp%s: %s"
                                    .formatted(
                                            parties.indexOf(arrow.from()),
                                            switch (arrow.kind().form()) {
                                                case REQUEST -> "->>";
                                                case ANSWER -> "-->>";
                                                case FAILED -> "-x";
                                            },
                                            parties.indexOf(arrow.to()),
                                            Mermaid.escaped(words(arrow))));
                }
            }
        }
        return lines.stream().collect(Collectors.joining("\n    ", "sequenceDiagram\n    ", "\n"));
    }

    private Snapshot after(Episode episode) {
        return run.at(episode.phases().getLast().last().events());
    }

    private String heading(Episode episode, Snapshot after) {
        return NumberFormats.minutes(episode.beganAtMs() - run.firstMs(), 1)
                + " "
                + say(PhaseText.of(episode, after).text());
    }

    private static String heading(Episode episode, int index, Snapshot after) {
        Phase phase = episode.phases().get(index);
        PhaseText text = PhaseText.of(episode, phase, after);
        return "%s. %s: %s %s"
                .formatted(
                        index + 1,
                        say(PhaseText.label(phase)),
                        say(text.text()),
                        say(text.moreWithAside()))
                .strip();
    }

    private static String words(Arrow arrow) {
        return "%s (%s)".formatted(say(ArrowText.of(arrow)), arrow.api());
    }

    private static String name(Subject party, Snapshot now) {
        if (party instanceof Subject.OfNode(int id)) {
            NodeView node = now.node(id);
            return say(node == null || node.broker() ? "broker %s" : "controller %s", id);
        }
        return ((Subject.OfClient) party).client();
    }

    /// A client id can have any character, also those that control a terminal.
    private static String oneLine(String text) {
        return text.replaceAll("[\\p{Cc}\\u2028\\u2029]", " ");
    }
}
