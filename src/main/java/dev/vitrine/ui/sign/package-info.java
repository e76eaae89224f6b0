/// Words on the stage as data, and their placing. A rule makes a [Note]: what is true and worth
/// saying, without pixels. The [Placer] finds a free place for it, or marks it as [Dropped].
@NullMarked
package dev.vitrine.ui.sign;

import org.jspecify.annotations.NullMarked;
