package dev.vitrine.cli;

import dev.vitrine.ui.still.ReferenceCheck;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/// What `play --check` says about the pictures of a lesson. Only a thing that is not shown fails
/// the check.
final class PictureReport implements ReferenceCheck.Listener {

    private final List<String> unseen = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    @Override
    public void unseen(String sentence) {
        unseen.add(sentence);
    }

    @Override
    public void crowded(String sentence) {
        warnings.add(sentence);
    }

    List<String> failures() {
        return List.copyOf(unseen);
    }

    void print(PrintWriter notes, PrintWriter err) {
        warnings.forEach(each -> notes.println("warning: " + each));
        unseen.forEach(err::println);
    }
}
