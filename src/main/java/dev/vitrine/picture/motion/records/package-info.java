/// Draws the records that are on their way.
package dev.vitrine.picture.motion.records;
