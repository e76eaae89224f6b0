package dev.vitrine.ui.web;

/// Where the page of a lesson leads. Each text is empty if there is no such thing.
///
/// @param id of a teacher's own course
/// @param page the address of the course's page
public record CourseLinks(String id, String page, String nextPage, String nextTitle) {
    /// For a page on its own.
    public static final CourseLinks NONE = new CourseLinks("", "", "", "");
}
