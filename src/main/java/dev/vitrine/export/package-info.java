/// Writes lessons and runs as files, without a window.
///
/// - `film`: a time span of a run as a GIF or as PNG files
/// - `slide`: plays a lesson, and draws its single steps
/// - `handout`: a lesson as a page to print
/// - `web`: a lesson, a run or a course as web pages
package dev.vitrine.export;
