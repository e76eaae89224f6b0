/// Decides when the picture shows each record, so that an effect follows its cause.
package dev.vitrine.picture.motion.timing;
