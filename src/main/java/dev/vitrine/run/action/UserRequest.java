package dev.vitrine.run.action;

import dev.vitrine.lesson.Action;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/// One click or key of the user, which may run several actions. It has one outcome. In the
/// [ActionLog] the later actions follow the first, so a saved lesson has one step for them.
public final class UserRequest {
    private static final ScopedValue<UserRequest> CURRENT = ScopedValue.newInstance();

    private static final ScopedValue<Long> NUMBER = ScopedValue.newInstance();

    private final List<Action> actions = new ArrayList<>();
    private Consumer<List<Action>> onEnd = _ -> {};

    private boolean isUndo;

    private UserRequest() {}

    /// As [#run], for work that undoes an earlier request.
    public static void undo(Runnable work) {
        run(() -> {
            CURRENT.get().isUndo = true;
            work.run();
        });
    }

    /// Gives the actions of some work a number in the log. The work that undoes them gets the same
    /// number with a minus sign.
    public static void numbered(long number, Runnable work) {
        ScopedValue.where(NUMBER, number).run(work);
    }

    static long number() {
        return NUMBER.orElse(0L);
    }

    /// Whether this thread is undoing a request.
    public static boolean isUndoing() {
        return CURRENT.isBound() && CURRENT.get().isUndo;
    }

    /// Whether the request of this thread has run an action already.
    public static boolean isUnderWay() {
        return CURRENT.isBound() && CURRENT.get().hasBegun();
    }

    /// All actions that the work runs on this thread belong to one request.
    public static void run(Runnable work) {
        var _ =
                call(_ -> {
                    work.run();
                    return true;
                });
    }

    /// Runs work in this thread's current request, or in a new request if there is none.
    static <T> T call(Function<UserRequest, T> work) {
        if (CURRENT.isBound()) {
            return work.apply(CURRENT.get());
        }
        UserRequest request = new UserRequest();
        T result = ScopedValue.where(CURRENT, request).call(() -> work.apply(request));
        request.onEnd.accept(request.actions);
        return result;
    }

    boolean hasBegun() {
        return !actions.isEmpty();
    }

    /// @param whenDone gets all actions at the end of the request, unless it fails
    void add(Action action, Consumer<List<Action>> whenDone) {
        actions.add(action);
        onEnd = whenDone;
    }
}
