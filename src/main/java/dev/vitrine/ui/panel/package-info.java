/// The window's panels and forms: controls that show a model of `ui.model` and request actions.
/// They do not know the cluster or its events. Their fixed structure is in FXML files.
///
/// Where to start reading:
///
/// 1. [NewsBar] has the sentence below the stage, and the [PhaseRow].
/// 2. [TimeBar] controls time and the shown moment, with [RunSlider].
/// 3. [Drawer] has the charts and the console below the stage.
/// 4. [AddPopovers] and [FaultForms] open forms, which are an [AddForm] in a [Popover].
/// 5. A sheet is a page over the window, such as [KeysSheet] and [AboutSheet].
/// 6. [PanelParts] and [PanelStyles] are shared by all of them.
package dev.vitrine.ui.panel;
