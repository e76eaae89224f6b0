/// The parts around the stage: the [Toolbar], the [Panels] with their [ViewTabs], and the
/// [Overlays]. [WindowRegions] has their containers.
package dev.vitrine.ui.frame;
