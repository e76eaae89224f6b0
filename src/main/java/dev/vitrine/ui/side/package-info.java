/// The side panel. It follows the selection, and shows the same moment as the stage.
///
/// [SidePanel] has the four tabs: [DetailsTab], [MessagesTab], [RecordsTab] and [HistoryTab]. Each
/// reads its data from the [Sources]. A [Place] is a tab or a part that a lesson can open.
/// [PanelSplit] gives the panel its room.
package dev.vitrine.ui.side;
