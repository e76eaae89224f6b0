package dev.vitrine.picture.words;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Wait;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.run.RecordPlace;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Says how a subject is and why, or what has led to a change. The first line is the answer. The
/// causes of a line follow it, one level deeper. Each cause is said once.
public record Explanation(List<Line> lines) {
    /// The maximum number of lines. A last line counts the others.
    static final int LINES_MAX = 60;

    /// @param time how long ago it happened; empty for a state
    /// @param note the reason in Kafka's terms, and the setting that matters; may be empty
    /// @param isRoot whether the line is a first cause: a fault or a person's action
    /// @param link where the whole line leads; null for nowhere
    public record Line(
            int depth, String text, String time, String note, boolean isRoot, @Nullable Link link) {
        public String whole() {
            return text + (note.isEmpty() ? "" : ": " + note);
        }
    }

    /// The findings about a subject, and the causes of its last change where these add to them.
    public static Explanation of(Subject subject, Snapshot now) {
        Writer writer = new Writer(now);
        List<Finding> findings = Findings.of(now).about(subject);
        findings.stream().filter(each -> !repeatsACause(each, findings)).forEach(writer::add);
        boolean waits = findings.stream().anyMatch(Finding::isWait);
        List<ClusterChange> changes = now.diagnostics().changes();
        CauseChain last =
                subject instanceof Subject.OfCluster
                        ? waits ? null : mostImportant(now)
                        : CauseChain.ofLast(changes, subject);
        if (last != null
                && (subject instanceof Subject.OfNode || addsTo(writer.lines, waits, last))) {
            writer.add(last, 0, writer.lines.isEmpty() ? "%s" : english("Last change: %s"));
        }
        return writer.finish();
    }

    /// @param chain null if the change is no longer kept
    public static Explanation of(@Nullable CauseChain chain, Snapshot now) {
        Writer writer = new Writer(now);
        if (chain == null) {
            writer.remark(0, say("No cause is recorded for that line, or it is no longer kept"));
        } else {
            writer.add(chain, 0, "%s");
        }
        return writer.finish();
    }

    /// Whether a finding only says that a node is down, which a trouble has named as its cause.
    private static boolean repeatsACause(Finding finding, List<Finding> all) {
        return finding.trouble() == null
                && finding.about() instanceof Subject.OfNode
                && all.stream()
                        .flatMap(each -> Stream.ofNullable(each.trouble()))
                        .flatMap(each -> Stream.ofNullable(each.cause()))
                        .anyMatch(cause ->
                                cause.kind() == Cause.Kind.NODE_DOWN
                                        && cause.subjects().contains(finding.about()));
    }

    /// Below the reasons of a wait, the last change would read like one more reason. An error that
    /// a client got does belong there. The start of a running client explains nothing.
    private static boolean addsTo(List<Line> lines, boolean waits, CauseChain last) {
        return lines.isEmpty()
                || switch (last.links().getFirst().kind()) {
                    case ERROR -> true;
                    case CLIENT, TRANSACTION -> false;
                    // A group that only has nothing to read still explains its last rebalance.
                    case GROUP, MEMBER -> lines.stream().allMatch(each -> each.depth <= 1);
                    default -> lines.size() == 1 || !waits;
                };
    }

    /// The newest open incident of a group, or else the last election.
    private static @Nullable CauseChain mostImportant(Snapshot now) {
        List<ClusterChange> changes = now.diagnostics().changes();
        return Stream.concat(
                        now.diagnostics().incidents().reversed().stream()
                                .filter(each ->
                                        each.lasts() && each.about() instanceof Subject.OfGroup)
                                .flatMap(each ->
                                        Stream.ofNullable(
                                                CauseChain.ofLast(changes, each.about()))),
                        changes.reversed().stream()
                                .filter(each ->
                                        each.kind() == ClusterChange.Kind.LEADER
                                                || each.kind() == ClusterChange.Kind.CONTROLLER)
                                .map(each -> CauseChain.of(changes, each)))
                .findFirst()
                .orElse(null);
    }

    /// All lines, each indented by its depth.
    public String text() {
        return lines.stream()
                .map(each -> "  ".repeat(each.depth) + each.whole())
                .collect(Collectors.joining("\n"));
    }

    private static final class Writer {
        private final Snapshot now;
        private final List<Line> lines = new ArrayList<>();

        /// The sentences so far, without the words that join them.
        private final Set<String> said = new HashSet<>();

        Writer(Snapshot now) {
            this.now = now;
        }

        Explanation finish() {
            int more = lines.size() - LINES_MAX;
            if (more > 0) {
                lines.subList(LINES_MAX, lines.size()).clear();
                remark(0, say("+ %s more", more));
            }
            return new Explanation(List.copyOf(lines));
        }

        void remark(int depth, String text) {
            lines.add(new Line(depth, text, "", "", false, null));
        }

        void add(Finding finding) {
            add(
                    new Wait.State(
                            finding.evidence(),
                            finding.setting(),
                            finding.about(),
                            finding.causes()),
                    0,
                    "%s");
            Trouble trouble = finding.trouble();
            Stream.concat(
                            Stream.of(finding.secondLine()),
                            trouble == null ? Stream.empty() : trouble.otherHarms().stream())
                    .filter(each -> !each.isEmpty() && said.add(say(each)))
                    .forEach(each -> remark(1, say(each)));
            Finding.RecordAt at = finding.record();
            if (at != null) {
                Link link = new Link.ToRecord(new RecordPlace(at.id(), at.node(), at.offset(), -1));
                String text = say("Show the record at offset %s", at.offset());
                lines.add(new Line(1, text, "", "", false, link));
            }
        }

        /// @return whether it has added a line
        private boolean add(Wait wait, int depth, String template) {
            int before = lines.size();
            switch (wait) {
                case Wait.State state when said.add(say(state.text())) -> {
                    String text = say(template, state.text());
                    lines.add(new Line(depth, text, "", state.setting(), false, null));
                    boolean isFirst = true;
                    for (Wait cause : state.causes()) {
                        String joint = isFirst ? english("because %s") : english("and because %s");
                        isFirst &= !add(cause, depth + 1, joint);
                    }
                }
                case Wait.State _ -> {}
                case Wait.Change known -> {
                    CauseChain chain = CauseChain.of(now.diagnostics().changes(), known.change());
                    add(chain.links(), chain.end(), depth, template);
                }
            }
            return lines.size() > before;
        }

        void add(CauseChain chain, int depth, String template) {
            add(chain.links(), chain.end(), depth, template);
            for (CauseChain.Other other : chain.others()) {
                add(other.links(), other.end(), depth + 1, english("and because %s"));
            }
        }

        private void add(
                List<ClusterChange> links, CauseChain.End end, int depth, String template) {
            for (int i = 0; i < links.size(); i++) {
                ClusterChange link = links.get(i);
                if (!said.add(say(link.message()))) {
                    return;
                }
                lines.add(
                        new Line(
                                depth + Math.min(i, 1),
                                say(i == 0 ? template : "because %s", link.message()),
                                say("%s ago", NumberFormats.brief(now.atMs() - link.atMs())),
                                (say(link.because()) + " " + link.setting()).strip(),
                                link.cause() == ClusterChange.ROOT,
                                null));
            }
            if (end == CauseChain.End.LONGER) {
                Link earlier = new Link.ToCauses(links.getLast().seq());
                lines.add(new Line(depth + 1, say("Show earlier causes"), "", "", false, earlier));
            } else if (end == CauseChain.End.FORGOTTEN) {
                remark(
                        depth + 1,
                        say(
                                "The cause is older than the last %s changes. Older ones are not"
                                        + " kept.",
                                NumberFormats.grouped(SnapshotLimits.CHANGES_MAX)));
            }
        }
    }
}
