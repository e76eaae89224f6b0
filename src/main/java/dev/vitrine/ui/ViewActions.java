package dev.vitrine.ui;

import dev.vitrine.ui.course.Lessons;

import java.util.List;

/// Runs what the view menu requests.
record ViewActions(VitrineWindow window, Overlays overlays, Lessons lessons)
        implements ViewMenu.Actions {
    @Override
    public void exportPicture() {
        window.exportPicture();
    }

    @Override
    public void toggleProjector() {
        window.toggleProjector();
    }

    @Override
    public void startLecture() {
        window.lecture().start();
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
        window.glossary().toggle();
    }

    @Override
    public void showKeys() {
        overlays.showKeys();
    }

    @Override
    public void showAbout() {
        overlays.showAbout();
    }
}
