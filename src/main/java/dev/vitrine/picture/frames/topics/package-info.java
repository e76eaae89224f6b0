/// Draws the topics, and the programs that write and read them. The picture has no brokers. This
/// package uses no JavaFX.
///
/// Start with [FlowLayout], which draws a snapshot. Then read
///
/// 1. `Programs`: which clients are one `Program`. `ClientIds` interprets client ids, and
///    `TopicKind` the names of Kafka Streams' topics
/// 2. `TopicOrder`: the topics from the top down, in the order in which records pass them
/// 3. `TopicCard`: a topic with a `PartitionRow` for each partition, as high as the `Density` says.
///    `CellWidths` fits the cells to their texts, and the package `picture.logs` draws them
/// 4. `SideColumn`: the positions of the `ProgramCard`s beside the topics, and the `Arrow`s between
/// 5. [TestOverlay]: the card and marks that the test of an exercise adds
package dev.vitrine.picture.frames.topics;
