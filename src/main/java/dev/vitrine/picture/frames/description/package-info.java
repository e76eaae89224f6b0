/// The stage as sentences, for screen readers and for tests. Begin with `StageDescription`.
package dev.vitrine.picture.frames.description;
