/// The recorded messages as a [Sequence]: of an episode, or of the selected item. A sequence can be
/// drawn and exported, and each of its messages has fields and bytes.
package dev.vitrine.picture.messages;
