/// Pictures that take the whole stage: the rebalances of [GroupsSideBySide], and the
/// [StreamsPicture].
package dev.vitrine.picture.frames.charts;
