package dev.vitrine.ui.run;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.ui.panel.RunSlider.Mark;
import dev.vitrine.ui.panel.TimeBar.Run;
import dev.vitrine.ui.run.Branch.Origin;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The current run and the runs that it was forked from. One of them is shown. On the JavaFX
/// thread.
///
/// ```text
/// run 1 ───────┬──────── until 00:41
///              └─ run 2 ───┬──── until 00:30
///                          └─ run 3 ───►
/// ```
public final class Branches {
    /// The maximum number of listed differences between a fork and its original run.
    private static final int DIFFERENCES_SHOWN = 4;

    /// The maximum number of runs that are kept. A further run replaces the oldest run, or the
    /// second oldest if it was forked from the oldest.
    static final int BRANCHES_MAX = 4;

    private final Consumer<Recording> onDiscard;
    private final List<Branch> all = new ArrayList<>();
    private Branch shown;

    /// The runs for the time bar. Cached, because the time bar reads them in each frame.
    private List<Run> runs = List.of();

    private List<Mark> marks = List.of();

    /// @param letGo receives recordings that are no longer needed
    Branches(Consumer<Recording> letGo) {
        this.onDiscard = letGo;
        shown = new Branch(1, new Recording(), null);
        all.add(shown);
        changed();
    }

    /// The current run.
    public Branch running() {
        return all.getLast();
    }

    public Branch shown() {
        return shown;
    }

    /// Starts another run and shows it.
    ///
    /// @param origin null when it is not a fork; then the other runs are removed
    void begin(Recording recording, @Nullable Origin origin) {
        int number = origin == null ? 1 : running().number() + 1;
        if (origin == null) {
            all.forEach(each -> onDiscard.accept(each.recording()));
            all.clear();
        } else if (all.size() == BRANCHES_MAX) {
            Branch oldest = all.get(all.getFirst() == origin.branch() ? 1 : 0);
            all.remove(oldest);
            onDiscard.accept(oldest.recording());
        }
        all.add(new Branch(number, recording, origin));
        show(running());
    }

    void show(Branch branch) {
        shown = branch;
        changed();
    }

    /// @return null when this run was removed
    @Nullable Branch find(int number) {
        return all.stream().filter(each -> each.number() == number).findFirst().orElse(null);
    }

    /// Recomputes the cached runs and marks for the time bar.
    private void changed() {
        runs = all.stream().map(this::describe).toList();
        List<Mark> partings = new ArrayList<>();
        Origin origin = shown.origin();
        if (origin != null && shown.replayedMs() != Long.MAX_VALUE) {
            partings.add(
                    new Mark(
                            shown.replayedMs(),
                            say(
                                    "Up to here, this run replayed run %s until %s. %s",
                                    origin.branch().number(), origin.clock(), shown.remark())));
        }
        for (Branch other : all) {
            Origin from = other.origin();
            if (from != null && from.branch() == shown) {
                partings.add(new Mark(from.ms(), say("Run %s was forked here.", other.number())));
            }
        }
        marks = List.copyOf(partings);
    }

    private Run describe(Branch branch) {
        Origin origin = branch.origin();
        String from =
                origin == null
                        ? ""
                        : ", "
                                + say(
                                        "forked from run %s at %s",
                                        origin.branch().number(), origin.clock());
        Recording recording = branch.recording();
        String until =
                branch == running()
                        ? ""
                        : ", "
                                + say(
                                        "ended at %s",
                                        NumberFormats.minutes(
                                                recording.lastMs() - recording.firstMs(), 0));
        return new Run(
                branch.number(), say("Run %s", branch.number()) + from + until, branch == shown);
    }

    public List<Run> runs() {
        return runs;
    }

    /// The moments at which the shown run was forked, or others were forked from it.
    public List<Mark> marks() {
        return marks;
    }

    void close() {
        all.forEach(each -> each.recording().close());
    }

    /// Records that the running fork has replayed the actions of its origin.
    ///
    /// @param differences between the fork's state and the origin's, as sentences
    /// @return the message for the user
    public String replayed(Branch.Origin origin, long nowMs, List<String> differences) {
        String listed =
                differences.stream().limit(DIFFERENCES_SHOWN).collect(Collectors.joining(" "));
        String remark =
                differences.isEmpty()
                        ? say("The cluster is in the same state.")
                        : say("Some things are different: %s", listed);
        if (differences.size() > DIFFERENCES_SHOWN) {
            remark +=
                    " "
                            + say(
                                    "There are %s more differences.",
                                    differences.size() - DIFFERENCES_SHOWN);
        }
        Branch branch = running();
        branch.replayed(nowMs, remark);
        changed();
        return say(
                "Run %s continues from %s of run %s. %s",
                branch.number(), origin.clock(), origin.branch().number(), remark);
    }
}
