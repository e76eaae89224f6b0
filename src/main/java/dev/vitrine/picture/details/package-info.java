/// The small pictures of the side panel, and the charts. Each has a package of its own. A picture
/// of the panel has its own height, and draws the selected subject.
package dev.vitrine.picture.details;
