package dev.vitrine.export.web;

/// The links from a lesson's page to its course and to the next lesson. A component is empty if it
/// does not apply.
///
/// @param id the id of a teacher's own course
/// @param page the address of the course's page
public record CourseLinks(String id, String page, String nextPage, String nextTitle) {
    /// For a page on its own.
    public static final CourseLinks NONE = new CourseLinks("", "", "", "");
}
