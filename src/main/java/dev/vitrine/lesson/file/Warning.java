package dev.vitrine.lesson.file;

import dev.vitrine.lesson.json.Json;

/// Writes the warnings of `validate`. They begin like errors, so that editors find their place.
final class Warning {
    private Warning() {}

    static String at(String source, Json.At at, String sentence) {
        return source + ":" + at.line() + ":" + at.column() + ": warning: " + sentence;
    }
}
