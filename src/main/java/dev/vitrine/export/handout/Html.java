package dev.vitrine.export.handout;

/// Writes HTML. All texts and values are escaped.
public final class Html {
    private final StringBuilder page = new StringBuilder();

    /// @param attributes alternating names and values
    public Html open(String element, String... attributes) {
        page.append('<').append(element);
        for (int i = 0; i < attributes.length; i += 2) {
            page.append(' ')
                    .append(attributes[i])
                    .append("=\"")
                    .append(escaped(attributes[i + 1]))
                    .append('"');
        }
        page.append('>');
        return this;
    }

    public Html close(String element) {
        page.append("</").append(element).append(">\n");
        return this;
    }

    /// An element with only text; nothing if the text is empty.
    public Html text(String element, String text, String... attributes) {
        if (!text.isEmpty()) {
            open(element, attributes);
            page.append(escaped(text));
            close(element);
        }
        return this;
    }

    /// Writes a `pre` element that the keyboard can scroll; nothing if the text is empty.
    public Html lines(String text) {
        return text("pre", text, "tabindex", "0");
    }

    /// Closes an element without adding a line break, which would render as a space.
    public Html closeInline(String element) {
        page.append("</").append(element).append('>');
        return this;
    }

    /// An element without content.
    public Html empty(String element, String... attributes) {
        return open(element, attributes).close(element);
    }

    /// Text without an element.
    public Html plainText(String text) {
        page.append(escaped(text));
        return this;
    }

    /// Begins a document.
    Html doctype() {
        return insert("<!DOCTYPE html>\n");
    }

    /// @param markup is not escaped
    public Html insert(String markup) {
        page.append(markup);
        return this;
    }

    @Override
    public String toString() {
        return page.toString();
    }

    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        text.codePoints()
                .forEach(c -> {
                    switch (c) {
                        case '&' -> escaped.append("&amp;");
                        case '<' -> escaped.append("&lt;");
                        case '>' -> escaped.append("&gt;");
                        case '"' -> escaped.append("&quot;");
                        default ->
                                escaped.appendCodePoint(
                                        Character.isISOControl(c) && c != '\n' ? ' ' : c);
                    }
                });
        return escaped.toString();
    }
}
