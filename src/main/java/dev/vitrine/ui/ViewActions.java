package dev.vitrine.ui;

import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.lecture.Lecture;

import java.util.List;
import java.util.function.Supplier;

/// Runs what the view menu requests.
///
/// @param glossary gives the glossary of the layout that is shown
record ViewActions(
        Overlays overlays,
        Lessons lessons,
        Lecture lecture,
        Supplier<GlossaryPanel> glossary,
        Runnable onExportPicture,
        Runnable onToggleProjector)
        implements ViewMenu.Actions {
    @Override
    public void exportPicture() {
        onExportPicture.run();
    }

    @Override
    public void toggleProjector() {
        onToggleProjector.run();
    }

    @Override
    public void startLecture() {
        lecture.start();
    }

    @Override
    public List<String> languages() {
        return lessons.library().languages();
    }

    @Override
    public String language() {
        return lessons.library().language();
    }

    @Override
    public void setLanguage(String language) {
        lessons.setLanguage(language);
    }

    @Override
    public void toggleGlossary() {
        glossary.get().toggle();
    }

    @Override
    public void showKeys() {
        overlays.showKeys();
    }

    @Override
    public void showAbout() {
        overlays.showAbout();
    }

    /// @return whether a sheet, a form or the glossary was open and is now closed
    boolean closeSheet() {
        return overlays.hide() || glossary.get().hide();
    }
}
