/// Describes the result of an action, and the recovery from a trouble. Begin with [ActionOutcome].
@NullMarked
package dev.vitrine.model.projection.outcome;

import org.jspecify.annotations.NullMarked;
