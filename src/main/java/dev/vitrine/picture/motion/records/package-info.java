/// Draws the records that are in transit.
package dev.vitrine.picture.motion.records;
