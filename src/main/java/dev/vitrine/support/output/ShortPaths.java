package dev.vitrine.support.output;

import java.io.File;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Removes the folders of this computer from a report or a table, which other people read.
///
/// The working folder becomes `.`, and the home folder `~`. The folder around any other absolute
/// path on the command line becomes `…`.
public final class ShortPaths {
    /// No part of a longer path or of base64 stands before a folder. A JSON escape or a URL may.
    private static final String BEFORE = "(?:(?<![\\p{L}\\p{N}_/.+~…-])|(?<=\\\\[nt]|file://))";

    /// The folder's name does not go on.
    private static final String AFTER = "(?![\\p{L}\\p{N}_-]|\\.[\\p{L}\\p{N}])";

    /// By the folder, in each way that text, JSON and markup write it.
    private final Map<String, String> shortForms = new LinkedHashMap<>();

    ShortPaths(File working, File home, List<String> arguments) {
        add(working, ".");
        add(home, "~");
        arguments.stream()
                .map(each -> new File(each.replaceFirst("^--[\\w-]+=", "")))
                .filter(File::isAbsolute)
                .map(File::getParentFile)
                .filter(Objects::nonNull)
                .filter(each -> !each.getPath().startsWith(working + File.separator))
                .forEach(each -> add(each, "…"));
    }

    /// @param arguments of the command line
    public static ShortPaths of(List<String> arguments) {
        return new ShortPaths(
                new File("").getAbsoluteFile(),
                new File(System.getProperty("user.home", "")),
                arguments);
    }

    private void add(File folder, String shortForm) {
        if (folder.isAbsolute() && folder.getParent() != null) {
            String path = folder.getPath();
            shortForms.putIfAbsent(path, shortForm);
            shortForms.putIfAbsent(path.replace("\\", "\\\\"), shortForm);
            shortForms.putIfAbsent(path.replace("&", "&amp;"), shortForm);
        }
    }

    /// @param text plain text, JSON, XML or HTML
    public String in(String text) {
        if (shortForms.isEmpty()) {
            return text;
        }
        String folders =
                shortForms.keySet().stream()
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .map(Pattern::quote)
                        .collect(Collectors.joining("|", "(?:", ")"));
        // The cheap lookahead keeps the search fast in a page with many pictures.
        return Pattern.compile("(?=" + folders + ")" + BEFORE + folders + AFTER)
                .matcher(text)
                .replaceAll(found ->
                        Matcher.quoteReplacement(shortForms.getOrDefault(found.group(), "…")));
    }
}
