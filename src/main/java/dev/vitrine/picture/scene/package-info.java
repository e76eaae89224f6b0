/// What is on the stage, and in which order. Start with [StageContent]. In a lesson, [Outlook]
/// knows the whole chapter, so that its layout can stay, and [StepNeeds] and [LeftOut] say what a
/// step does without. `ImpliedSigns` adds what explains it. [Replication], [Readings], [Membership]
/// and [Exchange] work out the facts that several signs share.
package dev.vitrine.picture.scene;
