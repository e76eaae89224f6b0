package dev.vitrine.export.web;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.export.handout.Html;
import dev.vitrine.presenter.BuildInfo;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/// Adds a player to an HTML page that has no scripts. The original page is the fallback for
/// printing, and for a browser that runs no scripts.
public final class WebPage {
    /// The modules of the script. Each depends only on the modules before it.
    private static final List<String> SCRIPTS =
            List.of(
                    "dom.js",
                    "gaps.js",
                    "speech.js",
                    "shapes.js",
                    "stage.js",
                    "captions.js",
                    "work.js",
                    "saving.js",
                    "attempt.js",
                    "code.js",
                    "auto.js",
                    "lesson.js",
                    "run.js",
                    "course.js",
                    "search.js",
                    "main.js");

    private WebPage() {}

    /// @param sheet a complete HTML document
    /// @param player the content of the player
    /// @param description for the preview of a link, like `title`
    static String of(
            String sheet, String title, String description, Html player, PageColors colors) {
        String script = script();
        Html head = preview(title, description);
        head.open("meta", "http-equiv", "Content-Security-Policy", "content", policy(script));
        // Otherwise the browser would ask the server for an icon.
        head.open("link", "rel", "icon", "href", "data:,");
        head.open("style").insert(fonts() + colors.styleSheet() + text("page.css")).close("style");
        Html body = new Html();
        body.open("div", "id", "player", "role", "main").insert(player.toString()).close("div");
        body.open("script", "type", "module").insert(script).close("script");
        return new StringBuilder(sheet)
                .insert(sheet.lastIndexOf("</body>"), body)
                .insert(
                        sheet.indexOf("<header>"),
                        new Html()
                                .text(
                                        "p",
                                        say(
                                                "This page cannot play here, so it shows only text"
                                                    + " and pictures. To play it, open it by a"
                                                    + " link, in a browser from 2023 or later that"
                                                    + " allows scripts."),
                                        "id",
                                        "no-script"))
                .insert(sheet.indexOf("</head>"), head)
                .toString();
    }

    /// Builds a page without a player, with the same navigation links as the other pages.
    static String ofSheet(String sheet, String title, String description, CourseLinks course) {
        Html back =
                new Html()
                        .open("nav")
                        .text(
                                "a",
                                course.page().isEmpty() ? "" : "‹ " + say("Lessons"),
                                "href",
                                course.page());
        String address = BuildInfo.current().address();
        back.text(
                        "a",
                        address.isEmpty() ? "" : say("Download Vitrine"),
                        "href",
                        address + "/releases/latest")
                .close("nav");
        return new StringBuilder(sheet)
                .insert(sheet.indexOf("<header>"), back)
                .insert(sheet.indexOf("</head>"), preview(title, description))
                .toString();
    }

    /// Builds a complete HTML page with test results, in English.
    public static String ofReport(String title, Html body) {
        String script = text("report.js");
        return new Html()
                .insert("<!DOCTYPE html>\n")
                .open("html", "lang", "en", "class", "vitrine-report")
                .open("head")
                .open("meta", "charset", "utf-8")
                .open("meta", "name", "viewport", "content", "width=device-width, initial-scale=1")
                .open("meta", "http-equiv", "Content-Security-Policy", "content", policy(script))
                .open("link", "rel", "icon", "href", "data:,")
                .text("title", title)
                .open("style")
                .insert(text("report.css"))
                .close("style")
                .close("head")
                .open("body")
                .insert(body.toString())
                .open("script", "type", "module")
                .insert(script)
                .close("script")
                .close("body")
                .close("html")
                .toString();
    }

    private static Html preview(String title, String description) {
        return new Html()
                .open("meta", "name", "description", "content", description)
                .open("meta", "property", "og:title", "content", title)
                .open("meta", "property", "og:description", "content", description)
                .open("meta", "property", "og:type", "content", "website");
    }

    /// The Content Security Policy: the browser runs only the page's own script, and loads nothing.
    private static String policy(String script) {
        return "default-src 'none'; script-src 'sha256-"
                + hash(script)
                + "'; style-src 'unsafe-inline'; font-src data:; img-src data:; base-uri 'none';"
                + " form-action 'none'";
    }

    private static String script() {
        return SCRIPTS.stream()
                .flatMap(name -> text(name).lines())
                .filter(line -> !line.startsWith("import "))
                .collect(Collectors.joining("\n"));
    }

    private static String hash(String script) {
        try {
            byte[] hash =
                    MessageDigest.getInstance("SHA-256")
                            .digest(script.getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("each Java has SHA-256", e);
        }
    }

    private static String fonts() {
        return font("Inter", 400, "Inter-Regular")
                + font("Inter", 500, "Inter-Medium")
                + font("Inter", 600, "Inter-SemiBold")
                + font("JetBrains Mono", 400, "JetBrainsMono-Regular");
    }

    private static String font(String family, int weight, String file) {
        return "@font-face{font-family:'%s';font-weight:%s;src:url(data:font/woff2;base64,%s)}\n"
                .formatted(
                        family,
                        weight,
                        Base64.getEncoder().encodeToString(bytes("fonts/" + file + ".woff2")));
    }

    private static String text(String name) {
        return new String(bytes(name), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String name) {
        try (InputStream in = WebPage.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the jar lacks " + name);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
