/// Decides which subjects are on the stage, and in which order. Start with [StageScene]. In a
/// lesson, [ChapterNeeds] covers the whole chapter, so that the layout stays stable. [StepNeeds]
/// and [LeftOut] decide which subjects a step omits. [ReferencedRows] are the rows that a step
/// refers to. [Replication], [ReadCells], [Membership] and [Exchange] compute the values that
/// several signs share.
package dev.vitrine.picture.scene;
