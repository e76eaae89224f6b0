package dev.vitrine.replica;

/// How much more work on files a broker may do for changes of the metadata in its current step. A
/// task is to open a log, to become its leader, or to delete its folder.
public final class StepBudget {
    /// The most tasks in one step. To open a log takes about ten operations on files. A broker of
    /// the simulator has fewer replicas than this.
    public static final int TASKS_MAX = 32;

    private int left = TASKS_MAX;

    /// A new step begins.
    public void renew() {
        left = TASKS_MAX;
    }

    public int left() {
        return left;
    }

    /// Counts a task, if the step has room for it.
    public boolean take() {
        if (left == 0) {
            return false;
        }
        left--;
        return true;
    }
}
