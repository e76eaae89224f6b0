package dev.vitrine.ui;

import dev.vitrine.ui.common.ScaledRoot;

/// How far a window of a size is enlarged, for tests elsewhere.
public final class Enlarging {
    private Enlarging() {}

    public static double factor(double wanted, double width, double height) {
        return ScaledRoot.factor(wanted, 0, width, height);
    }
}
