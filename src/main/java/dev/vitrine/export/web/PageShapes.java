package dev.vitrine.export.web;

import dev.vitrine.export.handout.Html;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Packs the SVG of a page's shapes. A shape that moves differs only in its numbers from frame to
/// frame. So each form, the SVG without the numbers in its tags, is stored once. A shape is the
/// index of its form, and the differences of its numbers from those of the form's last shape. That
/// halves the compressed size. `shapes.js` unpacks it.
final class PageShapes {
    /// Matches the text after a tag, or a number that hundredths give back letter by letter.
    private static final Pattern TEXT_OR_NUMBER =
            Pattern.compile(">[^<]*|(?:-?[1-9]\\d{0,6}|0)(?:\\.\\d?[1-9])?");

    /// @param last the numbers of its last shape
    private record Form(int index, List<Long> last) {}

    private final Map<List<String>, Form> known = new HashMap<>();
    private final PackedJson forms = new PackedJson();
    private final PackedJson shapes = new PackedJson();
    private long bytes;

    /// @param height the top and bottom y coordinates
    /// @return the number of the shape
    int add(List<Long> height, String markup) {
        List<String> parts = new ArrayList<>();
        List<Long> numbers = new ArrayList<>(height);
        int at = 0;
        for (Matcher found = TEXT_OR_NUMBER.matcher(markup); found.find(); ) {
            if (markup.charAt(found.start()) != '>') {
                parts.add(markup.substring(at, found.start()));
                numbers.add(new BigDecimal(found.group()).movePointRight(2).longValueExact());
                at = found.end();
            }
        }
        parts.add(markup.substring(at));
        Form form = known.get(parts);
        int index = form == null ? forms.add(parts) : form.index;
        List<Long> packed = new ArrayList<>(List.of((long) index));
        for (int i = 0; i < numbers.size(); i++) {
            packed.add(numbers.get(i) - (form == null ? 0 : form.last.get(i)));
        }
        known.put(parts, new Form(index, numbers));
        bytes += markup.length();
        return shapes.add(packed);
    }

    /// The size of all shapes as SVG.
    long bytes() {
        return bytes;
    }

    /// Nothing can be added afterwards.
    void writeTo(Html html) {
        forms.writeTo(html, "forms");
        shapes.writeTo(html, "shapes");
    }
}
