package dev.vitrine.picture.details;

import dev.vitrine.picture.shapes.DrawnElement;

/// The value of an element that explains a change when it is clicked.
///
/// @param change the number of the change
public record WhyLink(long change) implements DrawnElement.Value {}
