package dev.vitrine.ui.view.why;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Wait;
import dev.vitrine.picture.logs.RecordLink;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.support.text.Message;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.view.TextCanvas;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A line of the answer to "why does this wait?". The causes of a line follow it, one level deeper.
///
/// @param effect the index of the line that this line explains; -1 for none
/// @param time `now`, or how long ago it happened
/// @param reason an explanation that is shown between the text and the setting; may be empty
/// @param isRoot whether the line is a first cause: a fault or a person's action
/// @param record the record that a click opens; null for none
record WaitLine(
        int depth,
        int effect,
        String time,
        String text,
        String reason,
        String setting,
        Subject about,
        boolean isRoot,
        @Nullable RecordLink record) {
    /// The maximum number of lines in one answer. An extra line counts the omitted lines.
    static final int LINES_MAX = 60;

    /// Empty for a subject without findings.
    static List<WaitLine> of(Snapshot snapshot, Findings findings, Subject subject) {
        Lines lines = new Lines(snapshot, new ArrayList<>(), new HashSet<>());
        findings.about(subject).forEach(lines::add);
        if (lines.all.size() <= LINES_MAX) {
            return List.copyOf(lines.all);
        }
        List<WaitLine> first = new ArrayList<>(lines.all.subList(0, LINES_MAX));
        String more = say("+ %s more", lines.all.size() - LINES_MAX);
        first.add(new WaitLine(0, -1, "", more, "", "", new Subject.OfCluster(), false, null));
        return List.copyOf(first);
    }

    /// @param explained the states whose causes are already listed
    private record Lines(Snapshot snapshot, List<WaitLine> all, Set<Wait> explained) {
        void add(Finding finding) {
            boolean hasAdvice = !finding.secondLine().isEmpty();
            int place = all.size();
            addState(
                    new Wait.State(
                            finding.evidence(),
                            finding.setting(),
                            finding.about(),
                            finding.causes()),
                    -1,
                    "%s");
            if (hasAdvice) {
                all.add(
                        new WaitLine(
                                1,
                                place,
                                "",
                                say(finding.secondLine()),
                                "",
                                "",
                                finding.about(),
                                false,
                                null));
            }
            Trouble trouble = finding.trouble();
            for (Message harm : trouble == null ? List.<Message>of() : trouble.otherHarms()) {
                all.add(
                        new WaitLine(
                                1, place, "", say(harm), "", "", finding.about(), false, null));
            }
            Finding.RecordAt at = finding.record();
            if (at != null) {
                String text = say("Click here to see the record at offset %s.", at.offset());
                Subject log =
                        new Subject.OfReplica(at.id().topic(), at.id().partition(), at.node());
                RecordLink link =
                        new RecordLink(new RecordPlace(at.id(), at.node(), at.offset(), -1));
                all.add(new WaitLine(1, place, "", text, "", "", log, false, link));
            }
        }

        void add(Wait wait, int effect, String template) {
            switch (wait) {
                case Wait.State state -> addState(state, effect, template);
                case Wait.Change known -> addChain(known.change(), effect, template);
            }
        }

        private int depthBelow(int effect) {
            return effect < 0 ? 0 : all.get(effect).depth + 1;
        }

        private void addState(Wait.State state, int effect, String template) {
            boolean isNew = explained.add(state) || state.causes().isEmpty();
            int place = all.size();
            all.add(
                    new WaitLine(
                            depthBelow(effect),
                            effect,
                            say("now"),
                            say(template, state.text()),
                            isNew ? "" : say("This cause is explained above."),
                            state.setting(),
                            state.about(),
                            false,
                            null));
            for (int i = 0; isNew && i < state.causes().size(); i++) {
                add(
                        state.causes().get(i),
                        place,
                        english(i == 0 ? "because %s" : "and because %s"));
            }
        }

        private void addChain(ClusterChange first, int effect, String template) {
            int above = effect;
            for (ClusterChange link :
                    CauseChain.of(snapshot.diagnostics().changes(), first).links()) {
                all.add(
                        new WaitLine(
                                depthBelow(above),
                                above,
                                say("%s ago", TextCanvas.brief(snapshot.atMs() - link.atMs())),
                                say(above == effect ? template : "because %s", link.message()),
                                Texts.say(link.because()),
                                link.setting(),
                                link.about(),
                                link.cause() == ClusterChange.ROOT,
                                null));
                above = all.size() - 1;
            }
        }
    }
}
