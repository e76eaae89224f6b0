/// The stage: clients, brokers with their logs, groups, and the requests between them. It computes
/// shapes and elements from a snapshot, and knows nothing of the engine.
///
/// Start with [StageLayout]: it draws a snapshot and decides what can be reused. Then read
///
/// 1. `StageContent`: what is on the stage, and in which order; `StepNeeds` and `LeftOut`: what
///    leaves it in a step of a lesson
/// 2. `StageDrawing`: the layers of a drawing, from the wires up to the rings of a lesson. Its
///    `Arrangement` has the `Routes` of what moves. `GridStage` draws the package `ui.grid`, from a
///    `StageScene` with `GridReaders`, `GridNotes` and `GridRoutes`
/// 3. `CardStage`: the other arrangement. `StageGeometry` says where columns and cards are, with
///    `CardColumn` and `RowCardLayout`; `ExploredLevels`: the detail while the user explores, with
///    the `StageButton`s
/// 4. `BrokerCards`: a broker's card, with `CardHeader`, `NodeBadges`, `OverflowLine` and
///    `NodePills`. `CardWords` adds `AddressWords`, `TopicWords` and `WaitingChanges`.
///    `MajorityFrame` draws the controllers and their `Majority` in the `ControllerStrip`
/// 5. `CardRows`: a card's rows, with `RowMeasures` and `RoleChip`; `RecordRows`: rows with named
///    cells, with `RecordMeasures` and their readers. In both, `StageLogs` places the log
///    (`LogScroll`), and the package `ui.log` draws it with what [RecordContents] knows.
///    `ReaderMarks` puts the signs of each group's `Readings` on `SignLines`, which are as high as
///    the `ReaderRoom` says: `RecordWords`, `ReadTicks`, `PositionMarks`, `ContinuedMark`,
///    `CommittedFlags` and `WaitingBrackets`. `SizeRuler` and `LatestWords` take a free line, as
///    does `ValueWords`. `Replication` has the facts for `InSyncFrame`, `CopyLines`, `ReplicaWords`
///    (with `ElectionWords`), `EmptyDisk` and `LogSigns` (`MissingRecords`, `DroppedRecords`,
///    `LostPlaces`, `FramedRecords`, `EpochBands`, `MarkLines`), whose words take the `FreeRoom`.
///    `Countdowns` says which broker or client has a `Countdown`. `BatchBrackets` with
///    `BatchBytes`, and `NeverStored` show what producers sent
/// 6. `PartitionHealth`: which rows a card shows if not all fit
/// 7. `ClientColumns`: the columns at the sides, and the `ClientDetail` that fits. For each
///    `StageClient`, `ClientSummary` makes a `ClientCard` of `CardPart`s and `CardBadge`s, with
///    `ProducerSummary`, `ConsumerSummary` and `StaleBadge`. Its signs are `ClientIcon`,
///    `ClientColours`, `ClientState` (from its `Membership`), and `NameTag`, `ProducerNote` and
///    `ReadingOrder`, `CommitRule` and `AwaitedCopies` on a `CardNote`. A `ClientOutline` stands
///    for it before it starts. `GroupFrame` surrounds a group's cards and shows its `GroupHead`.
///    `ProducerMemory` and `TransactionWords` add notes, and a `Pipeline` is one card. `RouteNotes`
///    say where a client goes, by its `Addresses`. A `ReplicaList` stands at the right.
///    `StartNote`, `FailureNote`, `ReturnNote`, `TableNote` and `RemainderNote` write with a
///    `NoteOnCard`, like `LingeringNote` and `BatchCosts`, which `BatchSigns` switch on. Their
///    words at records are `BadRecordWords`, `MissedRecords`, `AgeLimit`, `TombstoneWords` and
///    `KeyWords` (from `KeyedRecords`). [GroupsSideBySide] can replace the brokers: each
///    `GroupColumn` has the `HandoverLanes` of the `Handover` in a `LastChange`. The
///    `StreamsPicture` with its `StreamsTopic`s can replace the brokers, too
/// 8. `LinkLines`: the wires; on them `RequestDots` and `HeldFrames`, which finds its way by
///    `LinkPaths` and `LinkPath`. In lessons `RecordDots` moves the records, and `LineSigns` shows
///    barriers and answers. `RefusedLines` and `RightsWords` show logins and rights, `ShareMarks`
///    and `HeldRecords` share groups
/// 9. `Legend`, `Tooltips`: what everything means, in words
/// 10. `Highlight`, `Rings`, `Dimming`: what the user selected, and what a lesson points at;
///     `Pulsing`, `TurnButtons`: what the student is to do; `AnswerMarks` with `OffsetPlaces` and
///     `PillPlaces`: the [StageAnswers] to a question; `Pins`: the words of the lesson itself
/// 11. `DrawingKey`: reuse of drawings; `StageMotion`: the movement to a new layout, with
///     `MovingShapes`, or `ZoomTransition` and `ReplicaShape`
package dev.vitrine.ui.stage;
