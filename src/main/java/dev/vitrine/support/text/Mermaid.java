package dev.vitrine.support.text;

/// Writes users' texts into a Mermaid diagram (https://mermaid.js.org/).
public final class Mermaid {
    private Mermaid() {}

    /// In Mermaid `;` and a line break end a statement, `#` starts a character code, `%%` starts a
    /// comment, and the word `end` breaks the diagram.
    public static String escaped(String words) {
        StringBuilder escaped = new StringBuilder();
        words.codePoints()
                .forEach(c -> {
                    switch (c) {
                        case '#', ';', ':', '%', '<', '>', '"', '{', '}' ->
                                escaped.append('#').append(c).append(';');
                        default ->
                                escaped.appendCodePoint(
                                        Character.isISOControl(c) || c == 0x2028 || c == 0x2029
                                                ? ' '
                                                : c);
                    }
                });
        return escaped.toString().replaceAll("(?i)\\b(e)(nd)\\b", "#101;$2");
    }
}
