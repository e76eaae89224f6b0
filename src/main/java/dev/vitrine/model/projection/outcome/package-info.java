/// What has come of an action. Begin with [ActionOutcome].
@NullMarked
package dev.vitrine.model.projection.outcome;

import org.jspecify.annotations.NullMarked;
