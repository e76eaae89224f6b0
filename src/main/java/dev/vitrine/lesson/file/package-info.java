/// Reads, checks and writes lesson files.
///
/// Read in this order:
///
/// 1. [LessonLibrary]: the files in a folder of lessons, in each language. [OwnCourse] opens that
///    of a teacher, and [CourseArchive] unpacks it from a [ZipArchive]. [FileNames] finds files in
///    any spelling.
/// 2. [LessonSchema] and [ActionSchema]: which objects and fields a lesson file has. With an
///    [ObjectSchema], [SchemaFields] reads one object and [FieldWriter] writes one. [Schema]
///    generates the schema for editors. Each action has an [ActionForm]. Classes such as
///    [TopicFields] describe, read and write the objects in actions.
/// 3. [LessonReader] and its parts [StepReader], [ActionReader] and [ViewDirectiveReader]: from
///    JSON to a lesson. [CodeReader] and [CodeMarkers] add the programs that it shows.
///    [PuzzleReader] reads the fields of [PuzzleSchema].
/// 4. [LessonValidator]: checks any file in the folder; [StartCheck] finds settings that `play`
///    refuses, and [LessonLinter] probable mistakes.
/// 5. [Translation] and [Phrases]: texts in other languages.
/// 6. [LessonWriter]: from a lesson to JSON. [Course]: the order of the lessons.
package dev.vitrine.lesson.file;
