/// JSON in which every value knows its line and column, so that an error can name the place. People
/// save and type these files: [JsonFile] decodes one, [TypedText] removes comments and invisible
/// characters, [Json] parses, and [SyntaxMistake] says what to type instead.
package dev.vitrine.lesson.json;
