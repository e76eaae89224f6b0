package dev.vitrine.run.action;

import dev.vitrine.lesson.Action;

/// One click or key of the user, which may run several actions. In the [ActionLog] the later ones
/// follow the first, so a saved lesson has one step for them.
public final class UserRequest {
    private static final ScopedValue<UserRequest> CURRENT = ScopedValue.newInstance();

    private boolean hasAction;

    private UserRequest() {}

    /// All actions that the work runs on this thread belong to one request.
    public static void run(Runnable work) {
        ScopedValue.where(CURRENT, new UserRequest()).run(work);
    }

    /// Whether this thread runs a request that has logged an action.
    static boolean hasBegun() {
        return CURRENT.isBound() && CURRENT.get().hasAction;
    }

    /// A change of the time begins no request, because a saved lesson leaves it out.
    static void onLogged(Action action) {
        if (CURRENT.isBound() && !(action instanceof Action.Time)) {
            CURRENT.get().hasAction = true;
        }
    }
}
