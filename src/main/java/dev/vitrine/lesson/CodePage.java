package dev.vitrine.lesson;

import dev.vitrine.lesson.expression.ExpressionValues;

import java.util.List;
import java.util.stream.Stream;

/// The page *In your program*, at the end of a lesson.
///
/// @param note says where the libraries differ; may be empty
public record CodePage(List<CodeExample> examples, String note) {
    public static final CodePage NONE = new CodePage(List.of(), "");

    public boolean isEmpty() {
        return examples.isEmpty();
    }

    /// Those of all shown lines. Lines with the same address have the same one.
    public List<Reference> references() {
        return examples.stream()
                .flatMap(example -> example.shown().stream())
                .flatMap(line -> Stream.ofNullable(line.reference()))
                .distinct()
                .toList();
    }

    /// This page with the present brokers in its references.
    public CodePage withValues(ExpressionValues facts) {
        return new CodePage(examples.stream().map(each -> each.withValues(facts)).toList(), note);
    }
}
