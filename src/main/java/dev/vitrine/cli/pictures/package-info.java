/// Writes pictures with their texts to a folder, and compares new ones with them. It plays no
/// lesson.
///
/// [WrittenPictures] is `--shots`, and [KeptPictures] is `--compare` and `--accept`.
/// `PictureComparison` compares one picture, and `StepAlignment` finds inserted and removed steps.
/// [SuiteFolder] finds the pictures without a lesson.
package dev.vitrine.cli.pictures;
